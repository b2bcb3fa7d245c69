package hearsay.simulations.junit;

import hearsay.simulations.junit.HearsayExtension.Kind;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.util.ClassUtils;

/// Connects Spring application contexts to the nodes of a test class. Spring Boot finds their
/// addresses without any property, and the nodes live as long as Spring may cache the context for
/// other classes.
///
/// Spring discovers this class through `META-INF/spring.factories`. Nothing else loads it, so tests
/// do not need Spring on the class path.
public final class SpringContexts implements ContextCustomizerFactory {

    private static final String BOOT_3 =
            "org.springframework.boot.autoconfigure.data.redis.RedisConnectionDetails";
    private static final String BOOT_4 =
            "org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails";

    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> configAttributes) {
        var annotations = new ArrayList<Annotation>();
        for (var kind : Kind.values()) {
            var annotation = findNearestAnnotation(kind, testClass);
            if (annotation != null) annotations.add(annotation);
        }
        return annotations.isEmpty() ? null : new RedisContextCustomizer(annotations);
    }

    private static @Nullable Annotation findNearestAnnotation(Kind kind, Class<?> testClass) {
        for (Class<?> type = testClass; type != null; type = type.getEnclosingClass()) {
            var annotation = kind.annotationOf(type);
            if (annotation != null) return annotation;
        }
        return null;
    }

    /// A context customizer that is equal for classes that request the same nodes, so that they can
    /// share a context.
    private record RedisContextCustomizer(List<Annotation> annotations)
            implements ContextCustomizer {

        @Override
        public void customizeContext(
                ConfigurableApplicationContext context, MergedContextConfiguration merged) {
            for (var annotation : annotations) {
                var lease = Kind.pool().leaseForApplication(annotation);
                ApplicationListener<ContextRefreshedEvent> refreshListener =
                        _ -> lease.snapshotKeys();
                context.addApplicationListener(refreshListener);
            }
            // With several groups, the test itself must specify which one the application uses.
            if (annotations.size() > 1) return;
            var nodes = Kind.pool().leaseForApplication(annotations.get(0)).nodes();
            addProperties(context, nodes);
            var details = connectionDetails(nodes);
            if (details != null)
                context.getBeanFactory().registerSingleton("hearsayRedisConnection", details);
        }

        /// Sets the properties that Spring Boot reads even when it has connection details.
        private static void addProperties(ConfigurableApplicationContext context, Nodes nodes) {
            var properties = new TreeMap<String, Object>();
            if (nodes.hasTls()) properties.putAll(SpringTls.properties(nodes.tls()));
            // Spring Boot honors `spring.data.redis.lettuce.cluster.refresh.*` only if this
            // property is set.
            if (nodes instanceof Cluster cluster)
                properties.put(
                        "spring.data.redis.cluster.nodes", String.join(",", cluster.addresses()));
            context.getEnvironment()
                    .getPropertySources()
                    .addLast(new MapPropertySource("hearsay", properties));
        }

        private static @Nullable Object connectionDetails(Nodes nodes) {
            var loader = SpringContexts.class.getClassLoader();
            if (ClassUtils.isPresent(BOOT_4, loader)) return new SpringBoot4Redis(nodes);
            if (ClassUtils.isPresent(BOOT_3, loader)) return new SpringBoot3Redis(nodes);
            return null;
        }
    }
}
