// The ports that a stand-in assumes for an image that is not simulated.
import { fingerprint } from "../../base/hash.ts"
import { parseReference } from "./reference.ts"

/** The default ports of well-known images. This list also says which other official images exist. */
export const usualPorts: Readonly<Record<string, readonly number[]>> = Object.fromEntries(
  Object.entries({
    "library/adminer": [8080],
    "library/caddy": [80, 443],
    "library/cassandra": [7000, 9042],
    "library/consul": [8500],
    "library/couchdb": [5984],
    "library/docker": [],
    "library/drupal": [80],
    "library/elasticsearch": [9200, 9300],
    "library/fluentd": [24_224],
    "library/ghost": [2368],
    "library/gradle": [],
    "library/influxdb": [8086],
    "library/java": [],
    "library/jetty": [8080],
    "library/joomla": [80],
    "library/kibana": [5601],
    "library/kong": [8000, 8001],
    "library/logstash": [5044, 9600],
    "library/maven": [],
    "library/mongo-express": [8081],
    "library/nats": [4222, 8222],
    "library/neo4j": [7474, 7687],
    "library/nextcloud": [80],
    "library/phpmyadmin": [80],
    "library/registry": [5000],
    "library/rust": [],
    "library/solr": [8983],
    "library/sonarqube": [9000],
    "library/telegraf": [],
    "library/traefik": [80],
    "library/varnish": [80],
    "library/vault": [8200],
    "library/zookeeper": [2181],
    "bitnami/nginx": [8080],
    "fluent/fluent-bit": [2020],
    "fluent/fluentd": [24_224],
    "grafana/grafana": [3000],
    "jenkins/jenkins": [8080, 50_000],
    "kennethreitz/httpbin": [80],
    "nginxdemos/hello": [80],
    "prom/node-exporter": [9100],
    "prom/prometheus": [9090],
  }).map(([name, ports]) => [`docker.io/${name}`, ports]),
)

/** Profile 1 has the simpler rule that a stand-in answers on the declared ports. */
export type StandInRule = "declared ports" | "assumed ports"

export interface Assumption {
  readonly ports: readonly number[] | "any"
  /** Completes "a placeholder runs instead, and". */
  readonly text: string
}

export function assumptionFor(repository: string, declared: readonly number[], rule: StandInRule): Assumption {
  const usual = rule === "assumed ports" ? usualPorts[repository] : undefined
  const ports = usual ?? declared
  const listed = `${ports.length === 1 ? "port" : "ports"} ${ports.join(", ")}`
  if (ports.length > 0 && usual) return { ports, text: `assumes that the image listens on its usual ${listed}` }
  const caveat = "containerPort itself opens no port"
  if (ports.length > 0) return { ports, text: `assumes that the image listens on the declared ${listed} (${caveat})` }
  if (usual || rule === "declared ports") return { ports, text: "assumes that the image listens on no port" }
  return { ports: "any", text: "answers on every port, because it cannot know where the image listens" }
}

/** A stand-in has its own digest, so it can be recognized from a container's status. */
export const standInDigest = (full: string, rule: StandInRule): string => `sha256:${fingerprint(`${rule} ${full}`, 4)}`

/** The port rule of the container with that status. Undefined unless it runs a stand-in. */
export function assumptionOf(
  { image = "", imageID = "" }: { readonly image?: string; readonly imageID?: string },
  declared: readonly number[] = [],
): Assumption | undefined {
  const reference = parseReference(image)
  if ("error" in reference || imageID === "") return undefined
  const rules: readonly StandInRule[] = ["assumed ports", "declared ports"]
  const rule = rules.find((each) => imageID.endsWith(standInDigest(reference.full, each)))
  return rule && assumptionFor(reference.repository, declared, rule)
}
