// Databases, caches and queues.
import { stamps } from "../logs.ts"
import { defineImage, official, ownedBy, type Description, type Starter } from "./description.ts"
import type { Image } from "./image.ts"
import { compareVersions, variantsWith } from "./releases.ts"
import { handledBy, ignoredOptions, ignoredVolume, serves, unreadConfiguration } from "./starters.ts"
import { isPort, noticeOf, serverOptions } from "../../options/server.ts"
import { isLoopbackList } from "../programs/servers/handler.ts"

const databaseUser = 999
const common = { system: "debian", entrypoint: ["docker-entrypoint.sh"] } as const
const forEveryone = ownedBy(databaseUser, 0o1777)

const mysqlFiles = {
  accounts: { mysql: databaseUser },
  owners: { "/var/lib/mysql": forEveryone, "/var/run/mysqld": forEveryone },
  volumes: ["/var/lib/mysql"],
  unread: {
    paths: ["/etc/mysql", "/etc/my.cnf"],
    variables:
      /^(MYSQL|MARIADB)_(ROOT_HOST|ONETIME_PASSWORD|UNIX_PORT|AUTO_UPGRADE|\w*PASSWORD_HASH|REPLICATION_\w+|MASTER_HOST)$/,
  },
}

const debianOptionFile = { "/etc/mysql/my.cnf": unreadConfiguration }

/** Memcached and RabbitMQ accept connections, but their protocols are not simulated. */
const memcached: Starter = (process) => {
  const options = serverOptions(process.argv.slice(1), { valued: "pl", long: { port: "p", listen: "l" } })
  const port = options.value("p") ?? "11211"
  return serves(process, [isPort(port) ? Number(port) : 11_211], {
    isLoopbackOnly: isLoopbackList(options.values("l").join()),
    greeting: options.notice + noticeOf(isPort(port) ? [] : [`-p ${port}`]),
    farewell: "Signal handled: Terminated.\n",
    taken: "memcached: Address already in use\n",
  })
}

const rabbitmq: Starter = (process) =>
  serves(process, [5672], {
    greeting:
      ignoredOptions(process) + ignoredVolume(process) + rabbitLine("Server startup complete; 0 plugins started."),
    farewell: rabbitLine("SIGTERM received - shutting down"),
    taken: "rabbitmq-server: Address already in use\n",
  })

/** MySQL's images moved from Debian to Oracle Linux in 2022. */
const isMysqlOnDebian = (version: string, tag: string): boolean =>
  /debian|bookworm/.test(tag) ||
  (!tag.includes("oracle") && compareVersions(version, version.startsWith("5") ? "5.7.38" : "8.0.29") < 0)

/** mongosh came with version 5, and the old shell left with version 6. */
function mongoTools(version: string): readonly string[] {
  const major = Number.parseInt(version, 10)
  const shells = [...(major < 6 ? ["mongo"] : []), ...(major >= 5 ? ["mongosh"] : [])]
  // Those versions were based on Debian 8, which had ping.
  const ofSystem = compareVersions(version, "3.5") < 0 ? ["ping"] : []
  return [...shells, ...ofSystem, "mongodump", "mongoexport", "mongoimport", "mongorestore"]
}

const rabbitLine = (message: string): string => `${stamps.spaced}+00:00 [info] <0.9.0> ${message}\n`

function postgresVariables(version: string): Readonly<Record<string, string>> {
  const major = Number.parseInt(version, 10)
  const directory = major >= 18 ? `/var/lib/postgresql/${major}/docker` : "/var/lib/postgresql/data"
  return { PG_MAJOR: String(major), PG_VERSION: version, PGDATA: directory }
}

function postgresFiles(version: string, tag: string): Partial<Description> {
  const id = tag.includes("alpine") ? 70 : databaseUser
  const data = Number.parseInt(version, 10) < 18 ? ["/var/lib/postgresql/data"] : []
  const directories = ["/var/lib/postgresql", ...data, "/var/run/postgresql"]
  return {
    accounts: { postgres: id },
    volumes: [data[0] ?? "/var/lib/postgresql"],
    owners: Object.fromEntries(directories.map((path) => [path, ownedBy(id, 0o1777)])),
  }
}

const descriptions: readonly Description[] = [
  {
    ...common,
    repository: official("redis"),
    tags: {
      series: {
        "2.8": 23,
        "3.0": 7,
        "3.2": 12,
        "4.0": 14,
        "5.0": 14,
        "6.0": 20,
        "6.2": 21,
        "7.0": 15,
        "7.2": 13,
        "7.4": 8,
        "8.0": 6,
        "8.2": 5,
        "8.4": 2,
        "8.6": 2,
        "8.8": 0,
      },
      variants: variantsWith(),
    },
    sizeBytes: 52_000_000,
    accounts: { redis: databaseUser },
    owners: { "/data": ownedBy(databaseUser) },
    varies: (version) => (Number.parseInt(version, 10) < 8 ? { volumes: ["/data"] } : {}),
    workingDir: "/data",
    cmd: ["redis-server"],
    env: (version) => ({ REDIS_VERSION: version }),
    tools: ["redis-cli", "redis-benchmark", "redis-sentinel"],
    programs: { "redis-server": handledBy("redis") },
  },
  {
    ...common,
    ...mysqlFiles,
    repository: official("mysql"),
    tags: {
      series: {
        "5.5": 62,
        "5.6": 51,
        "5.7": 44,
        "8.0": 46,
        "8.1": 0,
        "8.2": 0,
        "8.3": 0,
        "8.4": 9,
        "9.0": 1,
        "9.1": 0,
        "9.2": 0,
        "9.3": 0,
        "9.4": 0,
        "9.5": 0,
        "9.6": 0,
      },
      aliases: { lts: "8.4", innovation: "9" },
      variants: /^(debian|bookworm|oracle|oraclelinux[89])$/,
    },
    sizeBytes: 260_000_000,
    system: "rhel",
    files: { "/etc/my.cnf": unreadConfiguration },
    varies: (version, tag) => (isMysqlOnDebian(version, tag) ? { system: "debian", files: debianOptionFile } : {}),
    cmd: ["mysqld"],
    env: (version) => ({ MYSQL_VERSION: version }),
    tools: ["curl", "mysql", "mysqladmin", "mysqldump"],
    programs: { mysqld: handledBy("mysql") },
  },
  {
    ...common,
    ...mysqlFiles,
    repository: official("mariadb"),
    tags: {
      series: { 5: 5, 10: 11, 11: 8, 12: 2 },
      anyPatch: true,
      aliases: { lts: "11.8" },
      variants: /^(bionic|focal|jammy|noble|ubi(9|10)?)$/,
    },
    sizeBytes: 105_000_000,
    system: "ubuntu",
    files: debianOptionFile,
    cmd: ["mariadbd"],
    env: (version) => ({ MARIADB_VERSION: version }),
    tools: ["healthcheck.sh", "mariadb", "mariadb-admin", "mariadb-dump", "mysql", "mysqladmin"],
    programs: { mariadbd: handledBy("mysql"), mysqld: handledBy("mysql") },
  },
  {
    ...common,
    repository: official("postgres"),
    tags: {
      series: { "9.4": 26, "9.5": 25, "9.6": 24, 10: 23, 11: 22, 12: 22, 13: 23, 14: 22, 15: 17, 16: 13, 17: 9, 18: 3 },
      variants: variantsWith(),
    },
    sizeBytes: 155_000_000,
    varies: postgresFiles,
    cmd: ["postgres"],
    env: postgresVariables,
    unread: { variables: /^POSTGRES_INITDB_(ARGS|WALDIR)$/ },
    tools: [
      "bash",
      "createdb",
      "createuser",
      "dropdb",
      "gosu",
      "initdb",
      "pg_basebackup",
      "pg_ctl",
      "pg_dump",
      "pg_dumpall",
      "pg_isready",
      "pg_restore",
      "pgbench",
      "psql",
    ],
    programs: { postgres: handledBy("postgres") },
  },
  {
    ...common,
    repository: official("mongo"),
    tags: {
      series: { 3: 6, 4: 4, 5: 0, 6: 0, 7: 0, 8: 2 },
      anyPatch: true,
      variants: /^(xenial|bionic|focal|jammy|noble)$/,
    },
    sizeBytes: 280_000_000,
    system: "ubuntu",
    accounts: { mongodb: databaseUser },
    owners: { "/data/db": ownedBy(databaseUser), "/data/configdb": ownedBy(databaseUser) },
    volumes: ["/data/db", "/data/configdb"],
    cmd: ["mongod"],
    env: (version) => ({ MONGO_VERSION: version }),
    varies: (version) => ({ tools: mongoTools(version) }),
    programs: { mongod: handledBy("mongod") },
  },
  {
    ...common,
    repository: official("memcached"),
    tags: { series: { "1.4": 39, "1.5": 22, "1.6": 41 }, variants: variantsWith() },
    sizeBytes: 32_000_000,
    accounts: { memcache: 11_211 },
    user: "memcache",
    cmd: ["memcached"],
    programs: { memcached },
  },
  {
    ...common,
    repository: official("rabbitmq"),
    tags: { series: { 3: 13, 4: 2 }, anyPatch: true, variants: variantsWith("management") },
    sizeBytes: 105_000_000,
    system: "ubuntu",
    accounts: { rabbitmq: databaseUser },
    cmd: ["rabbitmq-server"],
    unread: {
      paths: ["/etc/rabbitmq"],
      variables: /^RABBITMQ_(DEFAULT_\w+|\w+_FILES?|NODE_PORT|NODENAME|ERLANG_COOKIE)$/,
    },
    tools: ["bash", "rabbitmq-diagnostics", "rabbitmqctl"],
    programs: { "rabbitmq-server": rabbitmq },
  },
]

export const databases: readonly Image[] = descriptions.map(defineImage)
