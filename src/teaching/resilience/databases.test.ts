import { readFileSync } from "node:fs"
import { expect, it } from "vitest"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { databaseIn, dataLostWith } from "./databases.ts"
import type { DisruptionResult } from "./report.ts"
import { testManifest } from "./test-manifest.ts"

const fixture = (name: string): string =>
  readFileSync(new URL(`../../world/scenarios/fixtures/${name}`, import.meta.url), "utf8")

function disrupt(disruption: string, volume: string): DisruptionResult | undefined {
  // A new disk has a lost+found directory, in whose parent PostgreSQL refuses to start.
  const database = fixture("database.yaml").replace("postgresql/data", "postgresql/data, subPath: data")
  const manifest = `${fixture("web.yaml")}---\n${database.replace("emptyDir: {}", volume)}`
  const report = testManifest(manifest, { seeds: 1, only: [disruption] })
  if (!report.ok) throw new Error(report.error)
  return report.value.disruptions[0]
}

it.each([
  ["emptyDir: {}", /^The data of a Pod of Deployment db is lost: PostgreSQL kept it in an `emptyDir`/, true],
  ["hostPath: {path: /srv/db}", /stayed on the old node/, true],
  ["persistentVolumeClaim: {claimName: data}", /^Service db had no ready Pod/, false],
])("drains a database on %s, and advises no second replica @slow", (volume, first, lostData) => {
  const result = disrupt("drain", volume)
  expect(result?.lostData).toBe(lostData)
  expect(result?.problems[0]).toMatch(first)
  expect(result?.problems.join()).toContain("a second replica is a second database")
  expect(result?.problems.join()).not.toMatch(/2 replicas|ReadWriteMany/)
})

const volumes = [
  { name: "scratch", emptyDir: {} },
  { name: "claim", persistentVolumeClaim: { claimName: "a" } },
]
const podWith = (container: object): Pod => ({ spec: { containers: [container], volumes } }) as unknown as Pod

it.each([
  ["confluentinc/cp-kafka:7", [], "Kafka"],
  ["bitnami/postgresql-repmgr:16", [], "PostgreSQL"],
  ["bitnami/mariadb-galera", [], "MariaDB"],
  ["postgres", ["sh", "-c", "sleep 5; exec docker-entrypoint.sh postgres"], "PostgreSQL"],
  ["postgres", ["/start.sh"], "PostgreSQL"],
  ["postgres", ["sh", "-ec", "while true; do psql -U postgres -c 'a; b' 2>&1; sleep 1; done"], undefined],
  ["postgres", ["pg_dump"], undefined],
  ["mongo-express", [], undefined],
])("takes %s with the command %j for %s", (image, command, name) => {
  expect(databaseIn(podWith({ image, command }).spec)?.name).toBe(name)
})

it.each([
  ["/var/lib/postgresql/data", "/archive", undefined, true],
  ["/tmp", "/backup", undefined, true],
  ["/var/lib/postgresql", "/disk", "/disk/data", false],
  ["/var/lib/postgresql", "/var/lib/postgresql/data", undefined, false],
  ["/tmp", "/bitnami/postgresql", undefined, false],
])("with an emptyDir at %s, a claim at %s and PGDATA %s, data is lost: %s", (scratch, claim, value, isLost) => {
  const volumeMounts = Object.entries({ scratch, claim }).map(([name, mountPath]) => ({ name, mountPath }))
  const pod = podWith({ image: "postgres", volumeMounts, env: [{ name: "PGDATA", value }] })
  expect(dataLostWith(pod, "db", []) !== undefined).toBe(isLost)
})
