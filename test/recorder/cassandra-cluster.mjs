/** Starts Cassandra from its jars, which come without the distribution's scripts and configuration. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { beside, fromConda, java, needFile, needProgram, until } from './programs.mjs';

/** The server and the driver need different versions of the same libraries, so each has a folder. */
const jarsOf = (part) =>
  needFile(
    beside(`node_modules/.jars/${part}`),
    'Cassandra',
    'npm run --prefix test/recorder jars, which needs Maven',
  );

const jarOf = (part, name) => readdirSync(jarsOf(part)).find((file) => file.startsWith(name));
const versionOf = (part, name) => /\d+\.\d+\.\d+/.exec(jarOf(part, name))[0];

export const cassandraVersions = () => ({
  server: `Cassandra ${versionOf('cassandra-server', 'cassandra-all')}`,
  driver: `Java driver ${versionOf('cassandra-driver', 'java-driver-core')}`,
});

/** Cassandra 5.0 fails at startup on Java 25. */
function serverJava() {
  const debian = `/usr/lib/jvm/java-17-openjdk-${process.arch.replace('x64', 'amd64')}`;
  return needFile(
    join(process.env.CASSANDRA_JAVA_HOME ?? debian, 'bin/java'),
    'Java 17',
    'apt install openjdk-17-jre-headless, or set CASSANDRA_JAVA_HOME',
  );
}

/** The packages of Java 17 whose insides the server uses. */
const OPENED = [
  ...['io', 'lang', 'lang.module', 'lang.reflect', 'math', 'net', 'nio', 'util'].map(
    (name) => `java.base/java.${name}`,
  ),
  'java.base/java.util.concurrent',
  'java.base/java.util.concurrent.atomic',
  ...['loader', 'math', 'misc', 'module', 'ref', 'reflect', 'util.jar'].map(
    (name) => `java.base/jdk.internal.${name}`,
  ),
  'java.base/sun.nio.ch',
  'java.management/com.sun.jmx.remote.security',
  'java.management.rmi/com.sun.jmx.remote.internal.rmi',
  'java.rmi/sun.rmi.registry',
  'java.rmi/sun.rmi.server',
  'java.sql/java.sql',
  'jdk.management/com.sun.management.internal',
  'jdk.unsupported/sun.misc',
];

const LOGBACK = `<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %level %logger{0} %msg%n</pattern></encoder>
  </appender>
  <root level="INFO"><appender-ref ref="out"/></root>
</configuration>`;

/** Each node is a seed with a fixed token, so none streams data when it joins. */
const configurationOf = (server, servers) => ({
  cluster_name: 'recorder',
  partitioner: 'org.apache.cassandra.dht.Murmur3Partitioner',
  num_tokens: 1,
  initial_token:
    (BigInt(servers.indexOf(server)) * 2n ** 64n) / BigInt(servers.length) - 2n ** 63n + 1n,
  listen_address: server.address,
  rpc_address: server.address,
  endpoint_snitch: 'GossipingPropertyFileSnitch',
  seed_provider: JSON.stringify([
    {
      class_name: 'org.apache.cassandra.locator.SimpleSeedProvider',
      parameters: [{ seeds: servers.map(({ address }) => address).join(',') }],
    },
  ]),
});

/** Starts one node, and resolves to its process once it takes clients. `yaml` must set `commitlog_sync`. */
export async function startNode(server, servers, { dataCentre = 'dc1', yaml }) {
  const write = (name, text) => writeFileSync(join(server.home, name), text);
  const lines = Object.entries(configurationOf(server, servers)).map((pair) => pair.join(': '));
  write('cassandra.yaml', [...lines, yaml, ''].join('\n'));
  write('cassandra-rackdc.properties', `dc=${dataCentre}\nrack=rack1\n`);
  write('logback.xml', LOGBACK);
  const jars = jarsOf('cassandra-server');
  const child = server.start([
    ...java('512m', serverJava()),
    `-javaagent:${join(jars, jarOf('cassandra-server', 'jamm'))}`,
    ...OPENED.map((name) => `--add-opens=${name}=ALL-UNNAMED`),
    `-Dcassandra.config=file://${server.home}/cassandra.yaml`,
    `-Dcassandra.storagedir=${server.home}`,
    '-Dcassandra-foreground=yes',
    // These three only shorten the start.
    '-Dcassandra.ring_delay_ms=1000',
    '-Dcassandra.skip_wait_for_gossip_to_settle=0',
    '-Dcassandra.test.flush_local_schema_changes=false',
    `-Djava.io.tmpdir=${server.home}`,
    '-cp',
    `.:${jars}/*`,
    'org.apache.cassandra.service.CassandraDaemon',
  ]);
  await until(`Cassandra on ${server.name}`, async () => {
    const socket = connect(9042, server.address);
    return once(socket, 'connect').finally(() => socket.destroy());
  });
  return child;
}

/** Compiles a client of `clients/` into `folder`, where the driver can find its classes, and returns its command. */
export function compileClient(name, folder) {
  const path = `${folder}:${jarsOf('cassandra-driver')}/*`;
  const javac = needProgram('javac', fromConda('openjdk=25'));
  execFileSync(
    javac,
    ['--release', '25', '-d', folder, '-cp', path, beside(`clients/${name}.java`)],
    {
      stdio: 'pipe',
    },
  );
  return [...java('128m'), '-cp', path, `recorder.${name}`];
}
