import { describe, expect, test } from "vitest"
import { base64 } from "../../core/base/base64.ts"
import { writeTar } from "../../core/base/tar-format.ts"
import { gzip } from "../../machine/shell/gzip.ts"
import { encoded, textsIn } from "./encoded-texts.ts"
import { SecretFilter } from "./filter.ts"

const secret = (fields: string, kind = "Secret") => `apiVersion: v1\nkind: ${kind}\nmetadata:\n  name: db\n${fields}\n`
const replaced = (text: string, ...others: string[]) => SecretFilter.of(text, ...others).replace(text)

describe("a password is found by its form", () => {
  test.each([
    "postgres://app:#@db:5432/shop",
    "redis://:#@cache",
    "app:#@tcp(db:3306)/shop",
    "jdbc:postgresql://db/shop?user=app&password=#&ssl=true",
    "Server=db;User Id=app;Password=#;Database=shop",
    "export DB_PASSWORD=#",
    "PGPASSWORD='#' psql -h db",
    'kubectl set env deploy/web "API_TOKEN=#" MODE=fast',
    "helm install db chart --set auth.password=#,auth.database=shop",
    "kubectl create secret docker-registry pull --docker-password # --docker-username me",
    "env:\n- name: DB_PASSWORD\n  value: #\n- name: MODE\n  value: fast",
    "env:\n- value: #\n  name: DB_PASSWORD\n- value: fast\n  name: MODE",
    "env: [{name: DB_PASSWORD, value: #}, {name: MODE, value: fast}]",
    '{"env":[{"name":"JWT_SECRET","value":"#"},{"name":"MODE","value":"fast"}]}',
    String.raw`"{\"name\":\"apiKey\",\"value\":\"#\"}"`,
    "data:\n  spring.datasource.password: # \n  mode: fast",
    "password: |\n  #\nmode: fast",
    'args: ["--requirepass", "#"]',
    'args:\n- "--password"\n- "#"\n- --verbose',
    "requirepass #",
    "- name: DB_PASSWORD # change me\n  # soon\n  value: #",
    "- name: DB_PASSWORD\n  value:\n    #\n- name: MODE\n  value: fast",
    "DB_PASSWORD: &pw #\nPGPASSWORD: *pw",
    "password: !!str #",
    "export DB_PASSWORD=#;kubectl get pods",
    "DB_PASSWORD=#&&echo done",
    "kubectl create secret generic a --from-literal=password=#|cat",
    `kubectl patch secret a -p '{"stringData":{"k":"#"}}'`,
    '["mysqladmin", "ping", "-uroot", "-p#"]',
    "command:\n- mysqladmin\n- -p#\n- ping",
    '["redis-cli","-a","#","ping"]',
    "ENV DB_PASSWORD #",
    "echo # | docker login -u me --password-stdin",
    "STRIPE_KEY=#",
    "echo -n '#' | base64",
    "kubectl create secret db --from-literl=a=$(printf %s # | base64 -w0)",
    "kubectl create secret db --from-literl=a=#",
    "kind: secret\nspec:\n  stringdata: {a: '#'}",
    "htpasswd -bc auth admin #",
    "curl -H 'Authorization: Bearer #' web",
    "SENTRY_DSN=https://#@sentry.example/1",
    "db:5432:shop:app:#",
    "define( 'DB_PASSWORD', '#' );",
    "<password>#</password>",
    String.raw`{"data":{"redis.conf":"port 6379\nrequirepass #\nsave 60"}}`,
    String.raw`{"data":{"app.properties":"db.password=#\ndb.host=db\n"}}`,
    "- name: DB_PASS_PROD\n  value: #",
    "sessionSecret: #",
    "curl -s -u admin:# web",
    "curl -H 'X-Api-Key: #' web",
    "mysql -h db -p# -e 'select 1'",
    "redis-cli -h cache -a # ping",
    "CREATE USER app WITH PASSWORD '#';",
    "const options = { password: '#' }",
  ])("%j", (form) => {
    const withLast = (value: string) => form.replace(/#(?![^]*#)/, value)
    expect(replaced(withLast("Tr0ub4dor-3"))).toBe(withLast("hidden1"))
  })

  test.each(["hunter2", "swordfish", "abc"])("also directly after a flag: %s", (password) => {
    expect(replaced(`MYSQL_PWD=${password}; mysql -p${password}`)).toBe("MYSQL_PWD=hidden1; mysql -phidden1")
  })

  test.each(["$UPERB1", "Pa(ss)w0rd!x", "a,b;c&d", "<3kittens", "`Zq7x", "p@ss:w/rd"])(
    "whatever characters it has: %s",
    (password) => {
      const forms = ["DB_PASSWORD=#", "- name: DB_PASSWORD\n  value: #", "mysql://app:#@db/shop"]
      for (const form of forms.slice(0, password.includes("/") ? 2 : 3))
        expect(replaced(form.replace("#", () => password))).toBe(form.replace("#", "hidden1"))
    },
  )

  test.each([
    "env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}]",
    "env: [{name: DB_PASSWORD_FILE, value: /run/secrets/db}, {name: ALLOW_EMPTY_PASSWORD, value: 'yes'}]",
    "postgres://app:$(DB_PASSWORD)@db/shop or redis://:${PASSWORD}@cache",
    "automountServiceAccountToken: false\nexistingSecret: db-login\nsecretName: tls\npasswordKey: admin-password",
    "CACHE_KEY=users TOKEN_EXPIRY_SECONDS=3600 TOKEN_URL=https://login.example/v2 TOPOLOGY_KEY=kubernetes.io/hostname",
    "password:\n  secretKeyRef:\n    name: db\ntoken:\n  - a\nsecret:\n  # none yet\n  {}",
    "docker run -d mysql:8 -p3306:3306; kubectl port-forward svc/mysql-0 -p80",
    "password: {{ .Values.password | quote }}",
    "pw=$(openssl rand -hex 8); mysql -p$pw",
    "http://a:8080/users/@me http://a:80,b@c",
    "const token = await login()\nconnect({\n  password: process.env.DB_PASSWORD,\n  token: token,\n})",
    "proxy_pass http://api; docker login --password-stdin < file",
  ])("but not in %j", (text) => {
    expect(SecretFilter.of(text).sources).toEqual([])
  })
})

describe("a Secret's value is replaced", () => {
  const value = `p@ss "w0rd'/+`
  const filter = SecretFilter.of(secret(`data:\n  a: ${base64(value)}`))

  test.each([
    ["as it is", (text: string) => `x${text}y`],
    ["in JSON", (text: string) => JSON.stringify({ a: text })],
    ["in JSON inside JSON", (text: string) => JSON.stringify(JSON.stringify({ a: text }))],
    ["in YAML's single quotes", (text: string) => `a: '${text.replaceAll("'", "''")}'`],
    ["in the shell's", (text: string) => `echo '${text.replaceAll("'", String.raw`'\''`)}'`],
    ["in a URL", (text: string) => `http://a/?q=${encodeURIComponent(text)}`],
    ["as base64", (text: string) => `a: ${base64(text)}`],
    ["as base64 with a line break", (text: string) => `a: ${base64(`${text}\n`)}`],
    ["inside other base64", (text: string) => `Basic ${base64(`user:${text}`)}`],
    ["as base64 in a path", (text: string) => `/a/${base64(text)}`],
  ])("%s", (_, write) => {
    expect(filter.replace(write(value))).toBe(write("hidden1"))
  })

  test("in a dropped folder", () => {
    const archiveOf = (text: string) => encoded(gzip(writeTar([{ name: "k8s/db.yaml", mode: 0o644, text }], 0)))
    const [before, after] = ["comet-42", "hidden1"].map((each) => archiveOf(secret(`stringData: {a: ${each}}`)))
    expect(textsIn(replaced(before as string))).toContain(secret("stringData: {a: hidden1}"))
    expect(replaced(before as string)).toBe(after)
  })

  test.each([
    [
      "a block of several lines",
      "stringData:\n  a: |\n    first line\n    second\n",
      "stringData:\n  a: |\n    hidden1\n",
    ],
    ["a number, which stays one", "stringData: {password: 12345678}", "stringData: {password: 90000001}"],
    ["text that is not base64, which stays invalid", "data: {a: comet-42}", "data: {a: hidden1}"],
    ["a binary file", "data: {a: /v8AAQID}", "data: {a: hidden01}"],
    ["an alias, which stays one", "stringData:\n  a: *example1", "stringData:\n  a: *hidden01"],
    ["an unclosed quote", 'stringData:\n  a: "comet-42\n  b: [', 'stringData:\n  a: "hidden1\n  b: ['],
    ["each of two equal keys", "stringData:\n  a: comet-41\n  a: comet-42", "stringData:\n  a: hidden2\n  a: hidden1"],
    [
      "a URL's host and key",
      "stringData: {a: 'https://hooks.example/a/T0K3N1234'}",
      "stringData: {a: 'https://hidden1/a/hidden2'}",
    ],
    [
      "only the password of a URL in the cluster",
      "stringData: {a: 'mysql://app:comet-42@db:3306/shop'}",
      "stringData: {a: 'mysql://app:hidden1@db:3306/shop'}",
    ],
  ])("if it is %s", (_, before, after) => {
    expect(replaced(secret(before))).toBe(secret(after))
  })

  test("in a here-document, a list, and the earlier version in an annotation", () => {
    const earlier = JSON.stringify({ kind: "Secret", data: { a: base64("comet-41") } })
    const item = { kind: "Secret", metadata: { annotations: { original: earlier } }, stringData: { a: "comet-42" } }
    const line = `kubectl apply -f - <<EOF\n${JSON.stringify({ kind: "List", items: [item] })}\nEOF`
    expect(replaced(line)).toBe(line.replace("comet-42", "hidden1").replace(base64("comet-41"), base64("hidden2")))
  })

  test.each(["comet-42", "password"])("in registry credentials, which keep their form: %s", (password) => {
    const withLogin = (each: string) => {
      const auths = { "registry.example": { username: "me", password: each, auth: base64(`me:${each}`) } }
      return secret(`data:\n  .dockerconfigjson: ${base64(JSON.stringify({ auths }))}`)
    }
    expect(replaced(withLogin(password))).toBe(withLogin(password === "password" ? "hidden01" : "hidden1"))
  })

  test("by a placeholder that the text does not have yet, and a placeholder stays", () => {
    expect(replaced("A_PASSWORD=hidden1 B_PASSWORD=comet-42")).toBe("A_PASSWORD=hidden1 B_PASSWORD=hidden2")
  })
})

describe("a name or a port that a Secret has too", () => {
  const system = (password: string) =>
    [
      secret(`stringData: {user: postgres, host: orders-db.shop, port: "5432"}\ndata: {password: ${base64(password)}}`),
      "kind: Service\nmetadata: {name: orders-db, namespace: shop}\nspec: {ports: [{port: 5432}]}",
      `image: postgres:17\nenv: [{name: URL, value: "postgres://postgres:${password}@orders-db:5432"}]`,
    ].join("\n---\n")

  test("stays, except where it is a password", () => {
    expect(replaced(system("postgres"))).toBe(system("hidden01"))
  })

  test("is shown in messages", () => {
    const message = "postgres at orders-db.shop:5432"
    expect(SecretFilter.of(system("postgres")).hide(message)).toBe(message)
  })

  test("is replaced if nothing else has that name", () => {
    expect(replaced("echo swordfish swordfishes", secret("stringData: {a: swordfish}"))).toBe(
      "echo hidden1 swordfishes",
    )
  })
})

const long = "0123456789abcdefghijklmnopqrstuv"

test.each([
  [`data:\n  a: ${base64("comet-42")}`, `comet-42 or ${base64("comet-42")}`, "[hidden] or [hidden]"],
  ["stringData:\n  a: abc\n  b: wxyz", "abc wxyz", "abc [hidden]"],
  ["stringData:\n  a: comet-42\n  b: comet-42-b", "comet-42-b", "[hidden]"],
  ["stringData:\n  a: |\n    first\n    second", "line second", "line [hidden]"],
  [`stringData:\n  a: ${long}`, `...${long.slice(16)}`, "...[hidden]"],
  ["stringData:\n  a: comet-42", "near comet…", "near [hidden]…"],
  ['stringData:\n  a: "comet-42\n  b: [', "near comet-42", "near [hidden]"],
])("a Secret's values are taken out of a message: %j", (data, message, filtered) => {
  expect(SecretFilter.of(secret(data)).hide(message)).toBe(filtered)
  expect(SecretFilter.of(secret(data, "ConfigMap")).hide(message)).toBe(message)
})

test("an image has dots for a value, also if it is wrapped over two lines", () => {
  const filter = SecretFilter.of("PASSWORD=comet-42", "PIN=1234")
  expect(filter.mask(["$ echo com", "et-42 1234", "PIN=1234", "done"])).toEqual([
    "$ echo •••",
    "••••• 1234",
    "PIN=••••",
    "done",
  ])
})
