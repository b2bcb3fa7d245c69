#!/bin/sh
# Downloads Netty's epoll transport to ./native, in the version of ./lib. Lettuce needs it for TCP_USER_TIMEOUT.
set -eu
[ "$(uname -s)" = Linux ] || exit 0
version=$(basename lib/netty-common-*.jar .jar)
version=${version#netty-common-}
architecture=$(uname -m | sed s/aarch64/aarch_64/)
for artifact in "netty-transport-classes-epoll:$version" "netty-transport-native-epoll:$version:jar:linux-$architecture"; do
    MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" mvn -B -q \
        org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy -Dartifact="io.netty:$artifact" -DoutputDirectory=native
done
