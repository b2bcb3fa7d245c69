/// Random scripts for [hearsay.node.fuzz.FuzzIT]: the language, its libraries, and what they do to
/// the data.
@NullMarked
package hearsay.node.fuzz.lua;

import org.jspecify.annotations.NullMarked;
