#!/bin/sh
# Downloads GROUP ARTIFACT in version $VERSION to ./lib, and compiles the driver to ./classes.
# A further library may follow, as GROUP ARTIFACT VERSION.
set -eu
if ! [ -x "$JAVAC" ]; then
    echo "Install a JDK 25 or newer: the driver must be compiled."
    exit 69
fi
dependency() {
    echo "<dependency><groupId>$1</groupId><artifactId>$2</artifactId><version>$3</version></dependency>"
}
cat >pom.xml <<POM
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>hearsay</groupId><artifactId>driver</artifactId><version>0</version>
  <dependencies>
    $(dependency "$1" "$2" "$VERSION")
    $([ $# -lt 5 ] || dependency "$3" "$4" "$5")
    $(dependency com.google.code.gson gson 2.13.2)
    $(dependency org.slf4j slf4j-api 2.0.20)
    $(dependency org.slf4j slf4j-simple 2.0.20)
  </dependencies>
</project>
POM
MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" mvn -B -q \
    org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies -DoutputDirectory=lib
"$JAVAC" -J-XX:TieredStopAtLevel=1 -proc:none -nowarn -cp 'lib/*' -d classes ./*.java
mkdir -p classes/META-INF/services
echo "Protocol\$Resolver" >classes/META-INF/services/java.net.spi.InetAddressResolverProvider
