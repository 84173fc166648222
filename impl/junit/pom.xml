<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.quorate</groupId>
    <artifactId>quorate-impl</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>quorate-junit</artifactId>
  <name>Quorate for JUnit</name>
  <description>Starts a cluster for etcd's or ZooKeeper's clients inside a test, and kills, pauses and partitions it</description>

  <properties>
    <internal>false</internal>
    <module.name>dev.quorate.junit</module.name>
  </properties>

  <dependencies>
    <dependency>
      <!-- Optional, because the jar contains it, and the next one. -->
      <groupId>dev.quorate</groupId>
      <artifactId>quorate-server</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>dev.quorate</groupId>
      <artifactId>quorate-testing</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <!-- The user's own version. -->
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- Otherwise a second build would shade the shaded jar. -->
          <forceCreation>true</forceCreation>
        </configuration>
      </plugin>
      <plugin>
        <!-- A client brings its own Netty, gRPC and protobuf. Under other names, the server's cannot clash with them. -->
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <id>shade</id>
            <phase>${shade.phase}</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <excludes>
                  <!-- The servers log where the user's code does. -->
                  <exclude>org.slf4j:*</exclude>
                </excludes>
              </artifactSet>
              <relocations>
                <!-- The first match counts. An exclusion would say the same, and double the time. -->
                <relocation>
                  <pattern>dev.quorate.junit.</pattern>
                  <shadedPattern>dev.quorate.junit.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>dev.quorate.</pattern>
                  <shadedPattern>dev.quorate.junit.shaded.quorate.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>com.google.</pattern>
                  <shadedPattern>dev.quorate.junit.shaded.com.google.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.etcd.</pattern>
                  <shadedPattern>dev.quorate.junit.shaded.io.etcd.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.grpc.</pattern>
                  <shadedPattern>dev.quorate.junit.shaded.io.grpc.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.micrometer.</pattern>
                  <shadedPattern>dev.quorate.junit.shaded.io.micrometer.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.netty.</pattern>
                  <shadedPattern>dev.quorate.junit.shaded.io.netty.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.perfmark.</pattern>
                  <shadedPattern>dev.quorate.junit.shaded.io.perfmark.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.prometheus.</pattern>
                  <shadedPattern>dev.quorate.junit.shaded.io.prometheus.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.apache.</pattern>
                  <shadedPattern>dev.quorate.junit.shaded.org.apache.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.HdrHistogram.</pattern>
                  <shadedPattern>dev.quorate.junit.shaded.org.HdrHistogram.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.pcollections.</pattern>
                  <shadedPattern>dev.quorate.junit.shaded.org.pcollections.</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>picocli.</pattern>
                  <shadedPattern>dev.quorate.junit.shaded.picocli.</shadedPattern>
                </relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>simplelogger.properties</exclude>
                    <exclude>**/module-info.class</exclude>
                    <exclude>**/*.proto</exclude>
                    <exclude>META-INF/*.MF</exclude>
                    <exclude>META-INF/*.properties</exclude>
                    <exclude>META-INF/*.kotlin_module</exclude>
                    <exclude>META-INF/maven/**</exclude>
                    <exclude>META-INF/native-image/**</exclude>
                    <exclude>META-INF/proguard/**</exclude>
                    <exclude>META-INF/services/reactor.*</exclude>
                    <exclude>META-INF/versions/**</exclude>
                    <!-- Only annotations. -->
                    <exclude>android/**</exclude>
                    <exclude>javax/**</exclude>
                    <exclude>org/codehaus/**</exclude>
                    <exclude>org/jspecify/**</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <manifestEntries>
                    <Automatic-Module-Name>${module.name}</Automatic-Module-Name>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The default execution would come first in its phase, and install the jar before it is shaded. -->
        <artifactId>maven-install-plugin</artifactId>
        <executions>
          <execution>
            <id>default-install</id>
            <phase>none</phase>
          </execution>
          <execution>
            <id>install-shaded</id>
            <goals>
              <goal>install</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>org.junit.platform</groupId>
          <artifactId>junit-platform-launcher</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
