<configuration>
  <!-- Client libraries log every fault that the tests inject. -->
  <root level="OFF"/>
</configuration>
