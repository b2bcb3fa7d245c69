/// Hot functions of Lua as classes of the JVM, which its compilers make into machine code.
///
/// The interpreter's frames and registers remain the truth. A translated function keeps all values
/// in the registers of its coroutine, and before a call it notes in its frame where it will go on.
/// So there is nothing to be saved when a program pauses, a coroutine yields, or recursion grows
/// too deep for the stack of the JVM: the functions on it return `false`, one after the other, and
/// code that looks at the frames can go on with them, interpreted or translated. Errors are thrown
/// through them and find their `pcall` by the frames, too.
///
/// ```
///   function f()                 frame of f: go on at 7       run(co, frame of f)
///     local n = g()  ── call ──>  frame of g: at 3               └─ run(co, frame of g)
///     return n + 1                                                    └─ false: others go on
///   end                           later: the interpreter, or a translation that begins at 7
/// ```
///
/// A translation can begin at any instruction: the first one of a function, the head of a loop that
/// has run for long, the one behind a call that was interrupted. Each beginning is a class of its
/// own, so that no loop has two entrances, which the JVM would not optimize.
///
/// For each instruction the class calls one method of `TranslatedInstructions` with the
/// instruction's operands; the JVM puts them into one piece. What cannot be seen must not differ:
/// steps are counted, memory is taken and errors are worded as by the interpreter.
///
/// What is called seldom is never translated: everybody waits meanwhile, which a function has to
/// earn by 10,000 calls, and a loop by some milliseconds. Functions that would exceed the 8,000
/// bytes up to which the JVM optimizes a method stay interpreted.
///
/// `-Dhearsay.lua.hot=1` translates everything at its first call, 7 at the seventh, 0 nothing.
@NullMarked
package hearsay.node.lua.translation;

import org.jspecify.annotations.NullMarked;
