package hearsay.simulations.junit;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/// Checks a class that has simulated tests without being simulated itself. JUnit would run its
/// `@BeforeAll` and `@AfterAll` methods in real time, where they could reach a real server.
final class RealTimeSetUp {

    private RealTimeSetUp() {}

    /// @throws ExtensionConfigurationException if the class has such a method
    static void refuse(Class<?> type) {
        for (var annotation : List.of(BeforeAll.class, AfterAll.class)) {
            List<Method> methods = annotatedMethods(type, annotation);
            if (methods.isEmpty()) continue;
            throw new ExtensionConfigurationException(
                    "the @%s method %s would run outside the simulation. Put @Simulated on the class %s, or use @BeforeEach and @AfterEach instead."
                            .formatted(
                                    annotation.getSimpleName(),
                                    methods.get(0).getName(),
                                    type.getSimpleName()));
        }
    }

    static List<Method> annotatedMethods(Class<?> type, Class<? extends Annotation> annotation) {
        return AnnotationSupport.findAnnotatedMethods(
                type, annotation, HierarchyTraversalMode.TOP_DOWN);
    }
}
