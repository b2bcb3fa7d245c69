/// The HTTP server that serves the page and its requests to local browsers.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.console.web;
