package hearsay.simulations.virtual;

import java.net.URL;
import java.net.URLClassLoader;

/// A class path that hides the libraries of the program around it, so that a user's Jedis or Netty
/// is never replaced by the version that Hearsay ships. Only Hearsay's own classes are shared.
final class UserLibraries extends URLClassLoader {

    UserLibraries(URL[] classPath) {
        super(classPath, ClassLoader.getPlatformClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return name.startsWith("hearsay.")
                ? Class.forName(name, false, UserLibraries.class.getClassLoader())
                : super.loadClass(name, resolve);
    }
}
