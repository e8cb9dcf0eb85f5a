Third-party software in lib/quorate.jar

The libraries are unmodified, and Maven Central has their sources under these coordinates. To use another version of
one, put it on the class path before quorate.jar. The folder third-party has their licence texts and notices.
<#list dependencyMap as entry>
<#assign library = entry.getKey()/>

${library.groupId}:${library.artifactId}:${library.version}
<#list library.licenses as licence>
    ${licence.name}<#if licence.url??>, ${licence.url}</#if>
</#list>
</#list>

BoringSSL and the Apache Portable Runtime, linked into netty-tcnative-boringssl-static
    see third-party/io.netty/tcnative

The font Liberation Sans
    SIL Open Font License 1.1, io/quorate/charts/font/LiberationSans-LICENSE.txt in the jar
