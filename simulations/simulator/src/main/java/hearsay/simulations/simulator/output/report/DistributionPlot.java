package hearsay.simulations.simulator.output.report;

import hearsay.simulations.console.statistics.Distribution;
import hearsay.simulations.console.statistics.Sample;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.knowm.xchart.BitmapEncoder;
import org.knowm.xchart.BitmapEncoder.BitmapFormat;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYChartBuilder;
import org.knowm.xchart.XYSeries.XYSeriesRenderStyle;
import org.knowm.xchart.style.markers.SeriesMarkers;

/// Plots the cumulative distribution of a metric over seeds. Unlike a histogram, this shows the
/// median, the tail and any steps without choosing a bin width.
final class DistributionPlot {

    private static final int WIDTH = 900;
    private static final int HEIGHT = 500;

    private DistributionPlot() {}

    /// Writes `NAME.png` for each metric. This uses all cores, because the seeds have ended.
    static void writeAll(Map<MetricId, Distribution> metrics, String scenario, Path directory)
            throws IOException {
        System.setProperty("java.awt.headless", "true");
        try {
            List.copyOf(metrics.entrySet()).parallelStream()
                    .forEach(each ->
                            write(each.getKey(), each.getValue().sample(), scenario, directory));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static void write(MetricId metric, Sample sample, String scenario, Path directory) {
        double[] values = sample.toArray();
        double[] percents = new double[values.length];
        Arrays.setAll(percents, i -> 100.0 * (i + 1) / values.length);
        XYChart chart =
                new XYChartBuilder()
                        .width(WIDTH)
                        .height(HEIGHT)
                        .title(
                                String.format(
                                        Locale.ROOT,
                                        "%s: %s over %s seeds, median %s, p99 %s",
                                        scenario,
                                        metric.title(),
                                        sample.size(),
                                        metric.unit().format(sample.median()),
                                        metric.unit().format(sample.percentile(99))))
                        .xAxisTitle(metric.title())
                        .yAxisTitle("cumulative % of seeds")
                        .build();
        chart.getStyler().setLegendVisible(false);
        chart.getStyler().setDefaultSeriesRenderStyle(XYSeriesRenderStyle.Step);
        chart.getStyler().setYAxisDecimalPattern("0.#");
        chart.getStyler().setYAxisMin(0.0);
        chart.getStyler().setYAxisMax(100.0);
        chart.addSeries(metric.name(), values, percents).setMarker(SeriesMarkers.NONE);
        Path file = directory.resolve(fileNameOf(metric));
        try {
            BitmapEncoder.saveBitmap(chart, file.toString(), BitmapFormat.PNG);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String fileNameOf(MetricId metric) {
        return metric.name().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-") + ".png";
    }
}
