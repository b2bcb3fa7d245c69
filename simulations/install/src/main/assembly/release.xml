<?xml version="1.0" encoding="UTF-8"?>
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
          xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>release</id>
  <!-- app/ is what the launcher's script makes of a checkout, too: its stage. -->
  <files>
    <file><source>../../hearsay</source><outputDirectory>bin</outputDirectory><fileMode>0755</fileMode></file>
    <file><source>../../docs/guides/install.md</source><destName>README.md</destName></file>
    <file><source>../../LICENSE</source></file>
    <file><source>../../NOTICE</source></file>
    <file><source>../../THIRD-PARTY.md</source></file>
    <file><source>../../THIRD-PARTY-NOTICES.txt</source></file>
    <file><source>../../CHANGELOG.md</source></file>
    <file><source>target/commit</source><outputDirectory>app</outputDirectory></file>
    <file><source>../../node/target/jvm.options</source><outputDirectory>app</outputDirectory></file>
  </files>
  <fileSets>
    <fileSet><directory>../../docs</directory><outputDirectory>docs</outputDirectory></fileSet>
    <!-- The files that the manual links to, at their paths in the repository. ReleaseLinksTest finds missing ones. -->
    <fileSet>
      <directory>../..</directory>
      <outputDirectory>.</outputDirectory>
      <includes>
        <include>CONTRIBUTING.md</include>
        <include>SECURITY.md</include>
        <include>pom.xml</include>
        <include>*/**/README.md</include>
        <include>client/src/main/java/hearsay/client/pattern/**</include>
        <include>gossip/src/main/java/hearsay/gossip/version/Difference.java</include>
        <include>simulations/clients/src/main/resources/hearsay/simulations/clients/drivers/**</include>
        <include>simulations/clients/src/main/resources/hearsay/simulations/clients/situations/**</include>
        <include>simulations/example/failover.webp</include>
        <include>simulations/packages/npm/index.d.ts</include>
        <include>simulations/packages/recipes/**</include>
        <include>simulations/serve/src/main/resources/hearsay/simulations/serve/openapi.json</include>
        <include>simulations/simulator/src/main/resources/scenarios/**</include>
        <include>simulations/starter/**</include>
        <include>simulations/virtual/example/**</include>
        <include>simulations/virtual/src/test/java/example/shop/**</include>
      </includes>
      <excludes>
        <exclude>.*/**</exclude>
        <exclude>**/target/**</exclude>
        <exclude>simulations/starter/build/**</exclude>
        <exclude>**/.gradle/**</exclude>
        <exclude>**/dist*/**</exclude>
        <exclude>**/node_modules/**</exclude>
        <exclude>**/__pycache__/**</exclude>
        <exclude>**/.pytest_cache/**</exclude>
        <exclude>**/src/test/resources/**/README.md</exclude>
      </excludes>
    </fileSet>
    <!-- The jars, as ReleaseLayout has arranged them. -->
    <fileSet><directory>target/layout</directory><outputDirectory>.</outputDirectory></fileSet>
    <fileSet><directory>../cli/src/main/options</directory><outputDirectory>app/options</outputDirectory></fileSet>
  </fileSets>
</assembly>
