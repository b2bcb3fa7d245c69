/// The results as text, Markdown, JSON and web pages.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.clients.report;
