// Databases, caches and queues.
import { stamps } from "../logs.ts"
import { goFlags } from "../programs/tools/options.ts"
import { defineImage, official, ownedBy, type Description, type Starter } from "./description.ts"
import type { Image } from "./image.ts"
import { variantsWith } from "./releases.ts"
import { handledBy, serves } from "./starters.ts"

const databaseUser = 999
const common = { system: "debian", entrypoint: ["docker-entrypoint.sh"] } as const
const forEveryone = ownedBy(databaseUser, 0o1777)

const mysqlFiles = {
  accounts: { mysql: databaseUser },
  owners: { "/var/lib/mysql": forEveryone, "/var/run/mysqld": forEveryone },
}

/** A server that accepts connections on its port, and whose protocol is not simulated. */
const listens =
  (port: number, portFlag: string, greeting: string, farewell: string): Starter =>
  (process) =>
    serves(process, [Number(goFlags(process.argv)[portFlag]) || port], {
      greeting,
      farewell,
      taken: `${process.argv[0]}: Address already in use\n`,
    })

const mongoLine = (id: number, message: string): string =>
  `{"t":{"$date":"${stamps.micro}"},"s":"I","c":"NETWORK","id":${id},"ctx":"listener","msg":"${message}"}\n`
const rabbitLine = (message: string): string => `${stamps.spaced}+00:00 [info] <0.9.0> ${message}\n`

function postgresVariables(version: string): Readonly<Record<string, string>> {
  const major = Number.parseInt(version, 10)
  const directory = major >= 18 ? `/var/lib/postgresql/${major}/docker` : "/var/lib/postgresql/data"
  return { PG_MAJOR: String(major), PG_VERSION: version, PGDATA: directory }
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
      variants: /^(bionic|focal|jammy|noble|ubi9?)$/,
    },
    sizeBytes: 105_000_000,
    system: "ubuntu",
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
    accounts: { postgres: databaseUser },
    owners: { "/var/lib/postgresql": forEveryone, "/var/run/postgresql": forEveryone },
    cmd: ["postgres"],
    env: postgresVariables,
    tools: ["bash", "createdb", "pg_ctl", "pg_dump", "pg_isready", "psql"],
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
    owners: { "/data/db": ownedBy(databaseUser) },
    cmd: ["mongod"],
    tools: ["mongo", "mongosh"],
    programs: {
      mongod: listens(
        27_017,
        "port",
        mongoLine(23_016, "Waiting for connections"),
        mongoLine(23_377, "Received signal"),
      ),
    },
  },
  {
    ...common,
    repository: official("memcached"),
    tags: { series: { "1.4": 39, "1.5": 22, "1.6": 41 }, variants: variantsWith() },
    sizeBytes: 32_000_000,
    accounts: { memcache: 11_211 },
    user: "memcache",
    cmd: ["memcached"],
    programs: { memcached: listens(11_211, "p", "", "Signal handled: Terminated.\n") },
  },
  {
    ...common,
    repository: official("rabbitmq"),
    tags: { series: { 3: 13, 4: 2 }, anyPatch: true, variants: variantsWith("management") },
    sizeBytes: 105_000_000,
    system: "ubuntu",
    accounts: { rabbitmq: databaseUser },
    cmd: ["rabbitmq-server"],
    tools: ["bash", "rabbitmq-diagnostics", "rabbitmqctl"],
    programs: {
      "rabbitmq-server": listens(
        5672,
        "",
        rabbitLine("Server startup complete; 0 plugins started."),
        rabbitLine("SIGTERM received - shutting down"),
      ),
    },
  },
]

export const databases: readonly Image[] = descriptions.map(defineImage)
