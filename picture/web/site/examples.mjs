// The examples of the paste page. They are recordings: the last lines of one log as text, or all logs as files.
import { readFileSync, readdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { gunzipSync } from "node:zlib";

const locate = name => fileURLToPath(new URL("../../../fixtures/" + name, import.meta.url));
const lastLines = (file, count) => gunzipSync(readFileSync(locate(file))).toString().split(/(?<=\n)/).slice(-count).join("");
const allLogs = folder => Object.fromEntries(readdirSync(locate(folder)).filter(name => name.includes(".log")).map(name => [name, readFileSync(locate(`${folder}/${name}`), "base64")]));

export const examples = [
  { title: "etcd: writes are rejected", text: lastLines("real/etcd-quota-exceeded/node1.log.gz", 20), files: {} },
  { title: "Consul: no leader", text: "", files: allLogs("real/consul-two-killed") },
  { title: "Your own Raft: nothing commits", text: "", files: allLogs("answers-lost") },
];
