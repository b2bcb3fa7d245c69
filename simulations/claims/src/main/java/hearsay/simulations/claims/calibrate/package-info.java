/// `hearsay check calibrate`: measures how fast a real server handles its data.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.claims.calibrate;
