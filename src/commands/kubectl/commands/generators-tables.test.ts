import { expect, test } from "vitest"
import { instant } from "../../../core/base/instant.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import type { Json, JsonObject } from "../../../core/base/json.ts"
import { isObject } from "../../../core/base/json.ts"
import { snapshotServer } from "../../../dev/testing/snapshot-server.ts"
import { testCases } from "../../../dev/testing/known-failures.ts"
import { describeTable, type Case } from "../../../dev/testing/tables.ts"
import { contentHash } from "../content-hash.ts"
import { parseLiteral } from "../contents.ts"
import { runAgainst, type CommandOutput } from "../drive.ts"
import { variableOf } from "./run.ts"

/** The columns of the upstream test tables. Each test uses a subset. */
type Value = Readonly<Record<string, unknown>>

/** Runs a command as a client dry run with JSON output. */
function run(argv: readonly string[], objects: readonly object[] = []): CommandOutput {
  const dash = argv.indexOf("--")
  const words = dash < 0 ? [argv, []] : [argv.slice(0, dash), argv.slice(dash)]
  return runAgainst(
    { argv: [...(words[0] ?? []), "--dry-run=client", "-o", "json", ...(words[1] ?? [])] },
    snapshotServer(objects as ApiObject[]),
    instant(0),
  )
}

const flag = (name: string, value: unknown): readonly string[] =>
  typeof value === "string" && value !== "" ? [`--${name}=${value}`] : []
const flagsOf = (name: string, values: unknown): readonly string[] =>
  ((values ?? []) as readonly string[]).map((value) => `--${name}=${value}`)
const pick = (value: Value, names: Readonly<Record<string, string>>): readonly string[] =>
  Object.entries(names).flatMap(([name, column]) => flag(name, value[column]))

/** Drops namespaces, nulls and empty objects before comparing. The tables omit empty fields that the commands print. */
function withoutEmptyFields(value: Json): Json {
  if (Array.isArray(value)) return value.map((item: Json) => withoutEmptyFields(item))
  if (!isObject(value)) return value
  const entries = Object.entries(value).map(([key, item]) => [key, withoutEmptyFields(item)] as const)
  return Object.fromEntries(
    entries.filter(
      ([key, item]) => key !== "namespace" && item !== null && !(isObject(item) && Object.keys(item).length === 0),
    ),
  )
}

/** Checks that a command printed the expected object, or failed with the expected error. */
function expectResult({ stdout, stderr }: CommandOutput, expected: unknown, error: unknown): void {
  if (error !== undefined && error !== "" && error !== false) {
    expect(stdout).toBe("")
    if (typeof error === "string") expect(stderr).toContain(error)
    else expect(stderr).not.toBe("")
    return
  }
  expect(stderr).toBe("")
  expect(withoutEmptyFields(JSON.parse(stdout) as Json)).toMatchObject(
    withoutEmptyFields(expected as Json) as JsonObject,
  )
}

const expectedJob = (value: Value, from: readonly string[] = []): void =>
  expectResult(
    run([
      "create",
      "job",
      "test-job",
      ...flag("image", value["image"]),
      ...from,
      ...(value["command"] ? ["--", ...(value["command"] as string[])] : []),
    ]),
    value["expected"],
    "",
  )

const roleFlags = (value: Value): readonly string[] =>
  pick(value, {
    verb: "verbs",
    resource: "resources",
    "resource-name": "resourceNames",
    "non-resource-url": "nonResourceURL",
    "aggregation-rule": "aggregationRule",
  })

const ingressFlags = (value: Value): readonly string[] => [
  ...pick(value, { "default-backend": "defaultbackend", class: "ingressclass" }),
  ...flagsOf("rule", value["rules"]),
  ...flagsOf("annotation", value["annotations"]),
]

const secretFlags = (value: Value): readonly string[] => (value["appendHash"] === true ? ["--append-hash"] : [])

/**
 * Builds a Service for `kubectl expose` to act on. `protocols` is a table row's list of ports, such as "80/TCP,53/UDP".
 */
function exposed(protocols: unknown): object {
  const pairs = (typeof protocols === "string" ? protocols : "")
    .split(",")
    .filter(Boolean)
    .map((pair) => pair.split("/"))
  return {
    apiVersion: "v1",
    kind: "Service",
    metadata: { name: "foo", namespace: "default" },
    spec: { selector: {}, ports: pairs.map(([port, protocol]) => ({ port: Number(port), protocol })) },
  }
}

const texts = (value: Value): Value =>
  Object.fromEntries(Object.entries(value).map(([key, item]) => [key, typeof item === "number" ? String(item) : item]))

/**
 * Runs `kubectl expose` on the Service that {@link exposed} builds, and checks the result. `params` is keyed by flag
 * name.
 */
function expectExposed(params: Value, expected: unknown, error: unknown): void {
  const flags = [
    "port",
    "protocol",
    "target-port",
    "name",
    "labels",
    "selector",
    "external-ip",
    "type",
    "session-affinity",
    "cluster-ip",
    "load-balancer-ip",
  ].flatMap((name) => flag(name, params[name]))
  expectResult(run(["expose", "service", "foo", ...flags], [exposed(params["protocols"])]), expected, error)
}

const checks: Readonly<Record<string, (value: Value) => void>> = {
  TestCreateClusterRole: (value) =>
    expectResult(
      run(["create", "clusterrole", "my-cluster-role", ...roleFlags(value)]),
      value["expectedClusterRole"],
      "",
    ),
  TestCreateConfigMap: (value) =>
    expectResult(
      run([
        "create",
        "configmap",
        String(value["configMapName"]),
        ...flagsOf("from-literal", value["fromLiteral"]),
        ...secretFlags(value),
      ]),
      value["expected"],
      value["expectErr"],
    ),
  TestCreateIngressValidation(value) {
    const { stderr } = run(["create", "ingress", "test-ingress", ...ingressFlags(value)])
    expect(stderr).toBe(value["expected"] === "" ? "" : `error: ${String(value["expected"])}\n`)
  },
  TestCreateIngress: (value) =>
    expectResult(run(["create", "ingress", "test-ingress", ...ingressFlags(value)]), value["expected"], ""),
  TestCreateJobValidation(value) {
    const { stderr } = run([
      "create",
      "job",
      "test-job",
      ...pick(value, { image: "image", from: "from" }),
      ...(value["command"] ? ["--", ...(value["command"] as string[])] : []),
    ])
    expect(stderr).toContain(value["expected"])
  },
  TestCreateJob: (value) => expectedJob(value),
  TestCreateJobFromCronJob(value) {
    const cronJob = {
      apiVersion: "batch/v1",
      kind: "CronJob",
      ...(value["from"] as object),
      metadata: { name: "c", namespace: "default", uid: "" },
    }
    const expected = structuredClone(value["expected"]) as { metadata: { ownerReferences: { name: string }[] } }
    for (const owner of expected.metadata.ownerReferences) owner.name = "c"
    expectResult(run(["create", "job", "test-job", "--from=cronjob/c"], [cronJob]), expected, "")
  },
  TestCreateRole: (value) =>
    expectResult(run(["create", "role", "my-role", "-n", "test", ...roleFlags(value)]), value["expectedRole"], ""),
  TestCreateSecretDockerRegistry(value) {
    const flags = [
      `--docker-server=${String(value["dockerServer"])}`,
      ...pick(value, {
        "docker-username": "dockerUsername",
        "docker-password": "dockerPassword",
        "docker-email": "dockerEmail",
      }),
    ]
    expectResult(
      run([
        "create",
        "secret",
        "docker-registry",
        String(value["dockerRegistrySecretName"]),
        ...flags,
        ...secretFlags(value),
      ]),
      value["expected"],
      value["expectErr"],
    )
  },
  TestCreateSecretGeneric: (value) =>
    expectResult(
      run([
        "create",
        "secret",
        "generic",
        String(value["secretName"]),
        ...flagsOf("from-literal", value["fromLiteral"]),
        ...flag("type", value["secretType"]),
        ...secretFlags(value),
      ]),
      value["expected"],
      value["expectErr"],
    ),
  TestCreateServices(value) {
    const flags = [
      ...pick(value, { clusterip: "clusterip", "external-name": "externalName" }),
      ...flagsOf("tcp", value["tcp"]),
      ...(value["nodeport"] === 0 ? [] : [`--node-port=${String(value["nodeport"])}`]),
    ]
    expectResult(
      run(["create", "service", String(value["serviceType"]).toLowerCase(), String(value["name"]), ...flags]),
      value["expected"],
      value["expectErr"],
    )
  },
  TestGenerateService(value) {
    if (value["params"]) {
      const { "container-port": target, ports, ...params } = texts(value["params"] as Value)
      expectExposed(
        {
          ...params,
          ...(target === undefined ? {} : { "target-port": target }),
          ...(ports === undefined ? {} : { port: ports }),
        },
        value["expected"],
        "",
      )
    } else {
      const { targetPort, externalIP, serviceType, sessionAffinity, clusterIP, ...params } = value
      expectExposed(
        {
          ...params,
          "target-port": targetPort,
          "external-ip": externalIP,
          type: serviceType,
          "session-affinity": sessionAffinity,
          "cluster-ip": clusterIP,
        },
        value["expected"],
        value["selector"] === "" ? true : value["expectErr"],
      )
    }
  },
  TestExposeOverride(value) {
    const service = {
      apiVersion: "v1",
      kind: "Service",
      metadata: { name: "baz", namespace: "test", labels: { svc: "test" } },
      spec: { selector: { app: "go" } },
    }
    const argv = [
      "expose",
      "service",
      "baz",
      "-n",
      "test",
      "--name=foo",
      "--port=14",
      "--protocol=UDP",
      `--override-type=${String(value["overrideType"])}`,
      `--overrides=${String(value["overrides"])}`,
      "--dry-run=client",
      "-o",
      "yaml",
    ]
    expect(runAgainst({ argv }, snapshotServer([service] as ApiObject[]), instant(0)).stdout).toBe(value["expected"])
  },
  TestGeneratePod(value) {
    const params = value["params"] as Value
    const flags = [
      ...pick(params, {
        image: "image",
        port: "port",
        labels: "labels",
        restart: "restart",
        "image-pull-policy": "image-pull-policy",
      }),
      ...flagsOf("env", params["env"]),
      ...flagsOf("annotations", params["annotations"]),
      ...["command", "privileged", "stdin", "tty", "leave-stdin-open"]
        .filter((name) => params[name] === "true")
        .map((name) => `--${name}`),
      "--attach=false",
    ]
    expectResult(
      run([
        "run",
        String(params["name"]),
        ...flags,
        ...(params["args"] ? ["--", ...(params["args"] as string[])] : []),
      ]),
      value["expected"],
      value["expectErr"],
    )
  },
  TestParseEnv({ envArray, expected, expectErr }) {
    const read = (): readonly JsonObject[] => (envArray as string[]).map(variableOf)
    if (expectErr === true) expect(read).toThrow()
    else expect(read()).toEqual(expected)
  },
  TestConfigMapHash({ cm, hash }) {
    const { data = "binaryData" in (cm as object) ? null : {}, ...others } = cm as JsonObject
    expect(contentHash({ kind: "ConfigMap", name: "", data, ...others })).toBe(hash)
  },
  TestSecretHash({ secret, hash }) {
    const { data = {}, type = "" } = secret as JsonObject
    expect(contentHash({ kind: "Secret", name: "", type, data })).toBe(hash)
  },
  TestParseLiteralSource({ input, err, key, value }) {
    if (err === true) expect(() => parseLiteral(String(input))).toThrow()
    else expect(parseLiteral(String(input))).toEqual([key, value])
  },
}

/** Upstream tests of Go-specific types, or of commands that are not implemented. */
const skippedTests: readonly string[] = [
  "TestAddSpecialVerb",
  "TestEncodeConfigMap",
  "TestEncodeSecret",
  "TestLookupContainerPortNumberByName",
  "TestLookupContainerPortNumberByServicePort",
  "TestTypeStability",
]

const failingFile = new URL("generators-failing.txt", import.meta.url)

describeTable("kubectl-generators", (cases) => {
  const hasCheck = ({ test: name = "" }: Case): boolean => name in checks
  test("every upstream test has a check or is listed as not applicable", () => {
    expect(new Set(cases.filter((item) => !hasCheck(item)).map(({ test: name }) => name))).toEqual(
      new Set(skippedTests),
    )
  })
  testCases(
    failingFile,
    cases.filter(hasCheck).map(({ id, test: name = "", value }) => [
      id,
      () => {
        checks[name]?.(value as unknown as Value)
      },
    ]),
  )
})
