<?xml version="1.0"?>
<ruleset name="hearsay">
  <rule ref="PSR12">
    <!-- A driver is one script, which both declares its functions and runs them. -->
    <exclude name="PSR1.Files.SideEffects"/>
  </rule>
  <rule ref="Generic.PHP.Syntax"/>
  <rule ref="Generic.PHP.RequireStrictTypes"/>
</ruleset>
