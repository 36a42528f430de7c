// Keeps an error in one panel from the others.
import { element } from "./text";

/** Runs draw. If that throws, a notice takes the place of the panel with the ID, and the result is undefined. */
export function guard<T>(id: string, name: string, draw: () => T): T | undefined {
  const panel = document.getElementById(id)!, earlier = document.getElementById(id + "-failure");
  if (earlier) {
    earlier.remove();
    panel.hidden = false;
  }

  try {
    return draw();
  } catch (error) {
    const notice = element("p", `The ${name} could not be drawn (${String(error)}). This is a bug in raftdiag.`, "failure");
    notice.id = id + "-failure";
    notice.role = "alert";
    panel.hidden = true;
    panel.before(notice);
    reportError(error);
    return undefined;
  }
}
