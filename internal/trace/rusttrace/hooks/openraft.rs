//! Stands in for the crate `tracing` in a copy of openraft. Each event and span goes to `tracing`
//! as before, and also to a file. No subscriber is installed, so the program may install its own at
//! any time and with any filter.
//!
//! Each line starts with the number of its owner: the thread that called openraft, or that started
//! the task. `openraft_log.go` removes the numbers when it splits the file by test.

use crate::raftdiag_sink::{on_panic, Origin, Sink};
use std::borrow::Borrow;
use std::cell::{Cell, RefCell};
use std::fmt::{self, Write};
use std::future::Future;
use std::pin::Pin;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::sync::{Arc, Mutex, OnceLock};
use std::task::{Context, Poll};

pub use ::tracing::*;

type Fields<'a> = &'a [(&'a str, &'a dyn fmt::Debug)];

thread_local! {
    /// The scope of the future that this thread is polling.
    static POLLED: RefCell<Option<Scope>> = const { RefCell::new(None) };
    static OWNER: u64 = new_owner();
    static IS_RECORDING: Cell<bool> = const { Cell::new(false) };
}

fn sink() -> Option<&'static Mutex<Sink>> {
    static SINK: OnceLock<Option<Mutex<Sink>>> = OnceLock::new();
    let open = || {
        let sink = Sink::open("openraft")?;
        on_panic(record_panic);
        Some(Mutex::new(sink))
    };
    SINK.get_or_init(open).as_ref()
}

fn write(owner: u64, has_time: bool, text: &str) {
    let Some(Ok(mut sink)) = sink().map(Mutex::lock) else {
        return;
    };
    let mut line = format!("{owner} ");
    if has_time {
        sink.stamp(&mut line);
    }
    sink.write(&(line + &text.replace('\n', &format!("\n{owner} ")) + "\n"));
    if sink.is_full() {
        let mut line = String::from("cut ");
        sink.stamp(&mut line);
        sink.write(&(line + "\n"));
        sink.close();
    }
}

/// Writes the first line of an owner, which describes its thread.
fn new_owner() -> u64 {
    static NEXT: AtomicU64 = AtomicU64::new(1);
    let owner = NEXT.fetch_add(1, Relaxed);
    if sink().is_some() {
        let origin = Origin::announce(owner);
        let pid = std::process::id().to_string();
        let words = [pid, origin.program, origin.test, origin.thread];
        write(owner, false, &words.join("\t"));
    }
    owner
}

/// Logs a panic in one of openraft's tasks as the standard hook prints it.
fn record_panic(text: &str, at: &str) {
    if let Some(scope) = Scope::polled() {
        let thread = std::thread::current();
        let name = thread.name().unwrap_or("<unnamed>");
        let lines = format!("thread '{name}' panicked at {at}:\n{text}");
        write(scope.owner, false, &lines);
    }
}

/// Logs an event in the default format of tracing-subscriber.
pub fn record(level: Level, target: &str, fields: Fields<'_>) {
    if sink().is_some() {
        let Scope { owner, spans } = Scope::current();
        let gap = if spans.is_empty() { "" } else { " " };
        let text = format!(" {level:>5} {spans}{gap}{target}:{}", render(fields));
        write(owner, true, &text);
    }
}

/// Returns each field with a space before it.
fn render(fields: Fields<'_>) -> String {
    let was_recording = IS_RECORDING.with(|flag| flag.replace(true));
    let mut text = String::new();
    for (name, value) in fields {
        // A value that fails to format leaves the other fields usable.
        let _ = match *name {
            "message" => write!(text, " {value:?}"),
            _ => write!(text, " {name}={value:?}"),
        };
    }
    IS_RECORDING.with(|flag| flag.set(was_recording));
    text
}

/// Formats an entry's data for the program, and leaves it out of the file.
pub fn payload(f: &mut fmt::Formatter<'_>, text: fmt::Arguments<'_>) -> fmt::Result {
    if IS_RECORDING.with(Cell::get) {
        return f.write_str("normal");
    }
    f.write_fmt(text)
}

#[derive(Clone, Debug)]
struct Scope {
    owner: u64,
    /// As in `RaftCore{id=1}:main:`.
    spans: Arc<str>,
}

impl Scope {
    fn polled() -> Option<Scope> {
        POLLED.try_with(|s| RefCell::borrow(s).clone()).ok()?
    }

    fn current() -> Scope {
        Scope::polled().unwrap_or_else(|| Scope { owner: OWNER.with(|owner| *owner), spans: "".into() })
    }
}

#[derive(Clone, Debug)]
pub struct Span {
    pub real: ::tracing::Span,
    scope: Scope,
}

impl Span {
    pub fn current() -> Span {
        Span { real: ::tracing::Span::current(), scope: Scope::current() }
    }

    pub fn or_current(mut self) -> Span {
        self.real = self.real.or_current();
        self
    }

    /// Accepts a parent by value or by reference, as `span!` does.
    pub fn parent(span: impl Borrow<Span>) -> Span {
        span.borrow().clone()
    }

    pub fn child(self, real: ::tracing::Span, level: Level, name: &str, fields: Fields<'_>) -> Span {
        let mut scope = self.scope;
        // Events at TRACE are not recorded, so neither are spans at that level.
        if level <= Level::DEBUG {
            scope.spans = match render(fields).trim_start() {
                "" => format!("{}{name}:", scope.spans).into(),
                text => format!("{}{name}{{{text}}}:", scope.spans).into(),
            };
        }
        Span { real, scope }
    }
}

/// A future that is polled in a scope.
pub struct Scoped<F>(Pin<Box<F>>, Scope);

impl<F> Scoped<F> {
    /// A new task inherits the owner. As in `tracing`, it does not inherit the spans.
    pub fn task(future: F) -> Self {
        let mut scope = Scope::current();
        scope.spans = "".into();
        Scoped(Box::pin(future), scope)
    }
}

impl<F: Future> Future for Scoped<F> {
    type Output = F::Output;

    fn poll(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<F::Output> {
        struct Restore(Option<Scope>);
        impl Drop for Restore {
            fn drop(&mut self) {
                POLLED.with(|scope| scope.replace(self.0.take()));
            }
        }
        let _outer = POLLED.try_with(|scope| Restore(scope.replace(Some(self.1.clone()))));
        self.0.as_mut().poll(cx)
    }
}

pub trait Instrument: Sized {
    fn instrument(self, span: Span) -> Scoped<instrument::Instrumented<Self>> {
        let future = ::tracing::Instrument::instrument(self, span.real);
        Scoped(Box::pin(future), span.scope)
    }
}

impl<F> Instrument for F {}

/// Evaluates each field once, collects the values in square brackets, and then creates the event or
/// the span that the parentheses describe.
macro_rules! emit {
    ((event $level:expr) [$(($($key:ident).+) $value:ident)*]) => {{
        $crate::raftdiag::record($level, module_path!(), &[$((stringify!($($key).+), &$value)),*]);
        ::tracing::event!(target: module_path!(), $level, { $($($key).+ = $value),* });
    }};
    ((span $parent:expr, $level:expr, $name:expr) [$(($($key:ident).+) $value:ident)*]) => {{
        let parent = $crate::raftdiag::Span::parent($parent);
        let real = ::tracing::span!(parent: &parent.real, $level, $name, $($($key).+ = $value),*);
        parent.child(real, $level, $name, &[$((stringify!($($key).+), &$value)),*])
    }};
    ($what:tt $done:tt { $($fields:tt)* }, $($rest:tt)*) => {
        $crate::raftdiag::emit!($what $done $($fields)*, $($rest)*)
    };
    ($what:tt $done:tt $($key:ident).+ = %$value:expr $(, $($rest:tt)*)?) => {
        $crate::raftdiag::emit!($what $done $($key).+ = display(&$value), $($($rest)*)?)
    };
    ($what:tt $done:tt $($key:ident).+ = ?$value:expr $(, $($rest:tt)*)?) => {
        $crate::raftdiag::emit!($what $done $($key).+ = debug(&$value), $($($rest)*)?)
    };
    ($what:tt [$($done:tt)*] $($key:ident).+ = $value:expr $(, $($rest:tt)*)?) => {{
        use ::tracing::field::{debug, display};
        // The binding ends the temporaries here. They are not Send, and an await may follow.
        let result = match &$value {
            value => $crate::raftdiag::emit!($what [$($done)* ($($key).+) value] $($($rest)*)?),
        };
        result
    }};
    ($what:tt $done:tt $($key:ident).+ $(, $($rest:tt)*)?) => {
        $crate::raftdiag::emit!($what $done $($key).+ = $($key).+, $($($rest)*)?)
    };
    ($what:tt $done:tt $sigil:tt $($key:ident).+ $(, $($rest:tt)*)?) => {
        $crate::raftdiag::emit!($what $done $($key).+ = $sigil $($key).+, $($($rest)*)?)
    };
    ($what:tt [$($done:tt)*] $($format:tt)+) => {{
        use ::tracing::field::{debug, display};
        match format_args!($($format)+) {
            text => $crate::raftdiag::emit!($what [(message) text $($done)*]),
        };
    }};
}

/// Replaces `debug!`, `info!`, `warn!` and `error!`.
macro_rules! log_at {
    ($level:ident, $($rest:tt)*) => {
        $crate::raftdiag::emit!((event ::tracing::Level::$level) [] $($rest)*)
    };
}

/// Replaces `debug_span!` and the like.
macro_rules! span_at {
    ($level:ident, parent: $parent:expr, $($rest:tt)*) => {
        $crate::raftdiag::new_span!(parent: $parent, ::tracing::Level::$level, $($rest)*)
    };
    ($level:ident, $($rest:tt)*) => {
        $crate::raftdiag::new_span!(::tracing::Level::$level, $($rest)*)
    };
}

/// Replaces `span!`.
macro_rules! new_span {
    (parent: $parent:expr, $level:expr, $name:expr $(, $($fields:tt)*)?) => {
        $crate::raftdiag::emit!((span $parent, $level, $name) [] $($($fields)*)?)
    };
    ($level:expr, $($rest:tt)*) => {
        $crate::raftdiag::new_span!(parent: $crate::raftdiag::Span::current(), $level, $($rest)*)
    };
}

/// Replaces a call of the runtime's `spawn`.
macro_rules! spawn {
    ($spawn:expr, $future:expr $(,)?) => {
        $spawn($crate::raftdiag::Scoped::task($future))
    };
}

pub(crate) use {emit, log_at, new_span, span_at, spawn};
