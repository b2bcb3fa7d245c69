/// The public interface with which a user's class changes the protocols.
@org.jspecify.annotations.NullMarked
package hearsay.rules;
