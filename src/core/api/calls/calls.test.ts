import { describe, expect, test } from "vitest"
import type { JsonObject } from "../../base/json.ts"
import { callerOf } from "./caller.ts"
import { callsIn, shownHost } from "./calls.ts"
import type { Call } from "./contract.ts"
import { directoryOf, hostsEntryOf, withEntry, type Directory } from "./directory.ts"
import type { PodSource } from "./given-texts.ts"

type Port = number | JsonObject

const service = (name: string, ports: Port | Port[], { namespace = "shop", ...spec }: JsonObject = {}) => ({
  kind: "Service",
  metadata: { name, namespace },
  spec: {
    selector: { app: name },
    ports: [ports].flat().map((port) => (typeof port === "number" ? { port } : port)),
    ...spec,
  },
})
const cluster = [
  service("web", 80),
  service("api", 8080, { clusterIP: "10.96.0.9" }),
  service("payments", 50_051),
  service("db", 5432),
  service("cart-redis", 6379),
  service("kafka", 9092, { clusterIP: "None" }),
  service("mongo", 27_017, { clusterIP: "None" }),
  service("collector", [{ port: 8125, protocol: "UDP" }, 4317]),
  service("peers", { port: 80, targetPort: 8080 }, { clusterIP: "None" }),
  service("portless", [], { clusterIP: "None" }),
  service("app", 3000),
  service("undeployed", 80, { selector: {}, externalName: "other.team.svc.cluster.local" }),
  service("search", 9200, { namespace: "tools" }),
  service("cloud-db", 5432, { selector: {}, externalName: "db.example.com" }),
  { kind: "Deployment", metadata: { name: "reports", namespace: "shop" } },
]
const directory = directoryOf(cluster)

const podWith = (spec: JsonObject, name = "web") =>
  ({ metadata: { name, namespace: "shop", labels: { app: name } }, spec }) as unknown as PodSource

type Given = {
  env?: object
  file?: string
  fileName?: string
  isInit?: boolean
  name?: string
  args?: string[]
  envFrom?: JsonObject[]
}

function callerWith({ env = {}, file, fileName = "app.yaml", isInit = false, name = "web", ...fields }: Given) {
  const container = {
    name: "main",
    env: Object.entries(env).map(([variable, value]) => ({ name: variable, value })),
    volumeMounts: [{ name: "config", mountPath: "/etc/app" }],
    ...fields,
  }
  const spec = {
    [isInit ? "initContainers" : "containers"]: [container],
    volumes: [{ name: "config", configMap: { name: "files" } }],
  }
  const objects: Record<string, JsonObject> = {
    "configmaps/shop/files": { data: file ? { [fileName]: file } : {} },
    "configmaps/shop/shared": { data: { API_URL: "http://api:8080", DB_HOST: "db" } },
  }
  return callerOf(podWith(spec, name), container, {
    object: (key) => objects[key],
    automatic: { API_SERVICE_HOST: "10.96.0.9" },
  })
}

const summary = ({ kind, protocol, targets, path }: Call) =>
  `${kind} ${protocol} ${targets.map(({ host, port }) => `${host}:${port}`).join("|")}${path === "/" ? "" : path}`
const callsOf = (given: Given, known = directory) => callsIn(known)(callerWith(given)).map(summary)

const api = "needed http api:8080"
const db = "needed connection db:5432"

describe("an address is found", () => {
  test.each([
    [{ ANY: "http://api:8080/cart?a=b" }, `${api}/cart`],
    [{ ANY: "api:8080" }, api],
    [{ ANY: "dns:///payments:50051" }, "needed http payments:50051"],
    [{ BACKEND: "api" }, api],
    [{ API_HOST: "API" }, api],
    [{ API_HOST: "api.shop.svc.cluster.local." }, "needed http api.shop.svc.cluster.local.:8080"],
    [{ API_URL: "http://api" }, "needed http api:80"],
    [{ API_HOST: "http://api", API_PORT: "8080", PORT: "3000" }, api],
    [{ HOST: "api", PORT: "3000" }, api],
    [{ NAME: "api", URL: "http://$(NAME):8080" }, api],
    [{ URL: "http://$(API_SERVICE_HOST):8080" }, "needed http 10.96.0.9:8080"],
    [{ API_URL: "http://web-2", API_PORT: "3000" }, "outside http web-2:80"],
    [{ ANY: "postgres://app:1234/a,b@db:5432/shop" }, db],
    [{ ANY: "http://api:8080/users/@me" }, `${api}/users/@me`],
    [{ PEERS_HOST: "peers" }, "needed http peers:8080"],
    [{ PEERS_HOST: "portless" }, "needed connection portless:0"],
    [{ DB_HOST: "guest:guest@db" }, db],
    [{ PGHOST: "db", PGPORT: "5433" }, "needed connection db:5433"],
    [{ DB_HOST: "db", DB_URL: "postgres://db" }, db],
    [{ ANY: "jdbc:postgresql://db:5432/shop?ssl=false" }, db],
    [{ ANY: "postgresql+asyncpg://ada:a:1234@db/shop" }, db],
    [{ ANY: "ada:secret@tcp(db:5432)/shop" }, db],
    [{ ANY: "host=db port=5432 user=api dbname=api" }, db],
    [{ ConnectionStrings__Shop: "Server=tcp:db,5432;Database=api;User Id=sa" }, db],
    [{ ANY: "cart-redis:6379,abortConnect=false" }, "needed connection cart-redis:6379"],
    [{ JAVA_OPTS: "-Xmx1g -Dspring.redis.host=cart-redis" }, "needed connection cart-redis:6379"],
    [{ SPRING_APPLICATION_JSON: '{"db":{"port":5432,"host":"db"}}' }, db],
    [{ BROKERS: "kafka-0.kafka:9092,kafka-1.kafka:9092" }, "needed connection kafka-0.kafka:9092|kafka-1.kafka:9092"],
    [{ ANY: "mongodb://mongo-0.mongo,mongo-1.mongo/a" }, "needed connection mongo-0.mongo:27017|mongo-1.mongo:27017"],
    [{ SEARCH_URL: "https://search.tools:9200" }, "needed https search.tools:9200"],
  ])("in %j", (env, call) => expect(callsOf({ env })).toEqual([call]))

  test("in each member of a list", () => {
    expect(callsOf({ env: { UPSTREAMS: "http://api:8080,postgres://db" } })).toEqual([api, db])
    expect(callsOf({ env: { HOSTS: "api, db" } })).toEqual([api, db])
  })

  test.each([
    [["--api-addr=api:8080"], api],
    [["--db-host", "db", "--db-port", "5432"], db],
    [["sh", "-c", "echo http://payments:1; exec server --api http://api:8080"], api],
    [["sh", "-c", "psql -h db -p 5432 -U api"], db],
    [["--port=3000", "--server=api"], api],
    [["--port=3000", "--url=http://api"], "needed http api:80"],
    [["sh", "-c", "until pg_isready -h db; do sleep 1; done; chown api:1000 /data && exec app --port 80"], db],
    [["nc", "-z", "db", "5432"], db],
  ])("in the arguments %j", (args, call) => expect(callsOf({ args })).toEqual([call]))

  test.each([
    ["app.yaml", "# url: http://payments:1\nname: payments\nstores:\n- port: 5432\n  host: db\n- port: 1\n", db],
    ["app.properties", "spring.datasource.url=jdbc:postgresql://db/shop\r\nserver.port=80\r\n", db],
    ["app.ini", "[server]\nport = 80\n[database]\nhost = db\nport = 5432\n", db],
    ["app.json", '{\n  "api": {\n    "addr": "api",\n    "port": 8080\n  }\n}', api],
    ["app.yaml", "port: 3000\nurl: http://api\n", "needed http api:80"],
    ["app.yaml", "store: {host: db, port: 5432}\nown: {port: 80}\n", db],
    ["app.yaml", "store:\n  hosts:\n  - db\n  names:\n  - api\n", db],
    ["app.yaml", "store:\n  host: ${DB_HOST:db}\n", db],
    ["app.xml", "<!--\n<url>http://api:8080</url>\n-->\n<host>db</host>\n", db],
    ["app.json", '\uFEFF{"cors":{"url":"http://api"},"db":{"host":"db","port":5432}}\n', db],
    ["nginx.conf", "upstream db { server api:8080; }\nserver { location / { proxy_pass http://db; } }", api],
    [".env", "DB_HOST=db", db],
    ["db-url", "postgres://db/shop\n", db],
    ["nginx.conf", "upstream web-api {\n server api:8080;\n}\nserver_name db;\nproxy_pass http://web-api;", api],
  ])("in the file %s", (fileName, file, call) => expect(callsOf({ file, fileName })).toEqual([call]))

  test("with its place in the manifest", () => {
    const env = [{ name: "DB", valueFrom: { secretKeyRef: { name: "login", key: "url" } } }]
    const given = {
      file: "a: 1\nurl: http://x\n",
      args: ["run", "y:80"],
      envFrom: [{ configMapRef: { name: "shared" } }],
    }
    const own = callerWith({ env: { A: "z:80" }, ...given }).addresses.map(({ origin }) => origin)
    expect(own).toMatchObject([
      { name: "API_URL", field: "data[API_URL]", source: { name: "shared" }, isBulk: true },
      { name: "DB_HOST" },
      { name: "A", field: "env[A].value" },
      { field: "args[1]" },
      { field: "data[app.yaml]", line: 2 },
    ])
    const pod = podWith({})
    const secret = { data: { url: btoa("postgres://ada:p@ss@db/shop\n") } }
    expect(callerOf(pod, { name: "a", env }, { object: () => secret }).addresses).toMatchObject([
      { host: "db", port: 5432, origin: { field: "data[url]", source: { kind: "Secret", name: "login" } } },
    ])
  })
})

test.each([
  { SELF: "http://web" },
  { LISTEN_ADDR: "api:8080" },
  { ADDR: "0.0.0.0:8080", URLS: "http://*:80", OTHER: ":8080" },
  { CORS_ALLOWED_ORIGINS: "http://api:8080" },
  { NO_PROXY: "api,db" },
  { KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092" },
  { POSTGRES_DB: "api", DB_USER: "db", OTEL_SERVICE_NAME: "api", QUEUE_NAME: "payments" },
  { BACKUP_IMAGE: "db:170", OLD: "db:17" },
  { BUCKET: "s3://api/files" },
  { DB_URL: "postgres://${DB_HOST}:5432", API_URL: "http://api-$(MISSING):8080" },
  { BASIC_AUTH: "api:8080", API_KEY: "hunter2:4711" },
  { MOOD: "happy", USE_SERVER: "true" },
])("%j has no call", (env) => expect(callsOf({ env })).toEqual([]))

test.each([
  ["assistant:80", "outside"],
  ["https://api.example.com", "outside"],
  ["https://payments.io", "outside"],
  ["10.1.2.3:5432", "outside"],
  ["cloud-db:5432", "outside"],
  ["api-docs:8080", "outside"],
  ["undeployed:80", "outside"],
  ["https://myshop.app", "outside"],
  ["https://payments.cloud", "outside"],
  ["localhost:9000", "unused"],
  ["collector:8125", "unused"],
  ["collector:4317", "optional"],
  ["paymants:50051", "needed"],
  ["apii:8080", "needed"],
  ["api.shop.scv.cluster.local:8080", "needed"],
  ["payments-svc:50051", "needed"],
  ["payments:5005", "needed"],
  ["payments.prod:50051", "needed"],
  ["payments.shop.cluster.local:50051", "needed"],
  ["search:9200", "needed"],
  ["redis:6379", "needed"],
  ["reports:80", "needed"],
])("a call to %s is %s", (address, kind) => {
  expect(callsOf({ env: { PEER: address } }).map((call) => call.split(" ")[0])).toEqual([kind])
})

test("an unknown name with the port of a store is a mistake, unless that store is in use", () => {
  const wrong = { env: { URL: "postgres://postgres" } }
  const inUse = withEntry(directory, hostsEntryOf(callerWith({ name: "api", env: { DB_HOST: "db" } })))
  expect([...callsOf(wrong), ...callsOf(wrong, inUse)]).toEqual([
    "needed connection postgres:5432",
    "outside connection postgres:5432",
  ])
})

test("traces and metrics are optional, but a prefix of all names does not make them so", () => {
  const known = directoryOf([service("otel-shop-api", 80), service("otel-shop-jaeger", 80)])
  const env = { API_HOST: "otel-shop-api", UI_HOST: "otel-shop-jaeger" }
  expect(callsOf({ name: "otel-shop-web", env }, known)).toEqual([
    "needed http otel-shop-api:80",
    "optional http otel-shop-jaeger:80",
  ])
  expect(callsOf({ env: { METRICS_URL: "http://api:8080", SENTRY_DB_HOST: "db" } })).toEqual([
    "optional http api:8080",
    db,
  ])
})

test("an address that has replaced a working one is called, but not one that came first", () => {
  const [working, changed] = [
    { env: { DB_HOST: "db", B_HOST: "x" } },
    { env: { DB_HOST: "elsewhere.example.com", B_HOST: "x" } },
  ]
  const after = (...versions: Given[]) =>
    versions.reduce((known, each) => withEntry(known, hostsEntryOf(callerWith(each))), directory)
  const kinds = (known: Directory) => callsOf(changed, known).map((call) => call.split(" ")[0])
  expect(kinds(after(working, changed))).toEqual(["needed", "outside"])
  expect(kinds(after(changed, working))).toEqual(["outside", "outside"])
})

test("an init container waits for stores and for what its command names", () => {
  const env = { API_URL: "http://api:8080", DB_HOST: "db", PAYMENTS: "payments:50051" }
  expect(
    callsOf({ isInit: true, env, args: ["until wget $PAYMENTS && nc -z -w 2 cart-redis 6379; do :; done"] }),
  ).toEqual([
    "unused http api:8080",
    "start connection db:5432",
    "start http payments:50051",
    "start connection cart-redis:6379",
  ])
})

test("a store makes no call that comes with a whole ConfigMap", () => {
  const envFrom = [{ configMapRef: { name: "shared" } }]
  expect(callsOf({ envFrom })).toEqual([api, db])
  expect(callsOf({ name: "db", envFrom })).toEqual(["unused http api:8080"])
})

test("a default in a file does not count if its variable is given, and neither does a host with an alias", () => {
  expect(callsOf({ env: { URL: "https://example.com" }, file: "a: 1\nurl: ${URL:http://api:8080}" })).toEqual([
    "outside https example.com:443",
  ])
  const pod = podWith({ hostAliases: [{ ip: "10.0.0.9", hostnames: ["api"] }] })
  expect(callerOf(pod, { name: "a", args: ["api:8080"] }, { object: () => undefined }).addresses).toEqual([])
})

test("a Secret's path and its hosts outside the cluster are not shown", () => {
  const secret = { stringData: { HOOK: "http://api:8080/hooks/s3cr3t", TOKEN_URL: "s3cr3t" } }
  const pod = podWith({})
  const calls = callsIn(directory)(
    callerOf(pod, { name: "a", envFrom: [{ secretRef: { name: "a" } }] }, { object: () => secret }),
  )
  expect(calls.map((call) => shownHost(call, call.address.host) + call.path)).toEqual([
    "api/",
    "the address in TOKEN_URL/",
  ])
})

test("a full directory keeps its Services", () => {
  const full = [
    ...directory,
    ...Array.from({ length: 3_000 }, (_, i) => ({ type: "workload", namespace: "shop", name: `w${i}` }) as const),
  ]
  const next = withEntry(full, { type: "workload", namespace: "shop", name: "new" })
  expect([next.length, next[0]]).toEqual([full.length, full[0]])
})

describe("ORRERY_CALLS", () => {
  test("decides for all variables with the same address", () => {
    expect(callsOf({ env: { A: "api:8080", B: "api:8080", ORRERY_CALLS: "B=optional" } })).toEqual([
      "optional http api:8080",
    ])
  })

  const stating = (text: string) => ({ env: { API_URL: "http://api.shop:8080", ORRERY_CALLS: text } })

  test.each([
    ["api=optional", ["optional http api.shop:8080"]],
    ["API_URL = Unused", ["unused http api.shop:8080"]],
    ["api=start,api=needed", ["start http api.shop:8080", "needed http api.shop:8080"]],
    ["tcp://api:8080", ["needed connection api.shop:8080"]],
    ["api=unused,postgres://ada:a,b@db", ["unused http api.shop:8080", db]],
    ["api=outside db", ["outside http api.shop:8080", db]],
    ["api:8080=unused,\nredis://cart-redis=start", ["unused http api.shop:8080", "start connection cart-redis:6379"]],
    ["api=unused,nowhere:81/a", ["unused http api.shop:8080", "needed http nowhere:81/a"]],
    ["api=unused,tcp://payments:50051", ["unused http api.shop:8080", "needed connection payments:50051"]],
  ])("%j", (text, calls) => {
    expect([callsOf(stating(text)), callerWith(stating(text)).problems]).toEqual([calls, []])
  })

  test.each([
    ["api=optinal", "probably optional"],
    ["api=", 'the kind after "=" must be'],
    ["api=optional;db=unused", "with commas between entries"],
    ["API_ADDR=unused", "no variable API_ADDR with an address"],
    ["optional", "as in db=optional"],
    ["api:optional", "an address must look like"],
    ["aip=optional", "no such address, but it has api"],
    ["api:8081=unused", "the container has no such address"],
    ["db:99999", "an address must look like"],
    ["s3://ada:secret@bucket", '"s3://bucket" in'],
  ])("%j is ignored, and the other entries count", (entry, problem) => {
    const given = stating(`${entry},db`)
    expect(callerWith(given).problems).toEqual([expect.stringContaining(problem)])
    expect(callsOf(given)).toEqual(["needed http api.shop:8080", db])
  })
})
