// The protocols that URL schemes and well-known ports stand for.
import type { Protocol } from "./contract.ts"

const otherSchemes: Readonly<Record<string, Scheme>> = {
  http: { protocol: "http", port: 80 },
  https: { protocol: "https", port: 443 },
  ws: { protocol: "http", port: 80 },
  wss: { protocol: "https", port: 443 },
  grpc: { protocol: "http" },
  grpcs: { protocol: "https" },
  dns: {},
  tcp: { protocol: "connection" },
}

const storePorts: Readonly<Record<string, number>> = {
  amqp: 5672,
  amqps: 5671,
  bolt: 7687,
  cassandra: 9042,
  kafka: 9092,
  ldap: 389,
  mariadb: 3306,
  memcached: 11_211,
  mongodb: 27_017,
  mqtt: 1883,
  mssql: 1433,
  mysql: 3306,
  mysql2: 3306,
  nats: 4222,
  neo4j: 7687,
  oracle: 1521,
  postgres: 5432,
  postgresql: 5432,
  pulsar: 6650,
  redis: 6379,
  rediss: 6379,
  sentinel: 26_379,
  smtp: 25,
  sqlserver: 1433,
  valkey: 6379,
  zookeeper: 2181,
}

export interface Scheme {
  readonly protocol?: Protocol
  readonly port?: number
}

/** Undefined if what follows the scheme need not be a host, as in s3://bucket. A driver, as in "mysql+pymysql", is ignored. */
export function schemeOf(text: string): Scheme | undefined {
  const [name = ""] = text.toLowerCase().split("+")
  if (Object.hasOwn(storePorts, name)) return { protocol: "connection", port: storePorts[name] as number }
  return Object.hasOwn(otherSchemes, name) ? otherSchemes[name] : undefined
}

const storePortSet: ReadonlySet<number> = new Set(Object.values(storePorts))
export const isStorePort = (port: number): boolean => storePortSet.has(port)

/** OTLP, Zipkin, Jaeger, StatsD, Datadog and Fluentd. */
const telemetryPorts: ReadonlySet<number> = new Set([4317, 4318, 9411, 6831, 14_250, 14_268, 8125, 8126, 24_224])
export const isTelemetryPort = (port: number): boolean => telemetryPorts.has(port)
