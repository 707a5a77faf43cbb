import { describe, expect, test } from "vitest"
import { instant } from "../../../core/base/instant.ts"
import { ApiWorld } from "../../../dev/testing/apiserver.ts"
import { runAgainst, type CommandOutput } from "../drive.ts"

const world = (): ApiWorld => new ApiWorld({ strict: false })
const kubectl = (api: ApiWorld, argv: readonly string[], edit?: (text: string) => string): CommandOutput =>
  runAgainst(
    { argv, ...(edit ? { edit } : {}) },
    ({ method, path, body, headers }) => api.request(method, path, body, headers["content-type"]),
    instant(0),
  )

describe("kubectl edit", () => {
  const settings = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "settings" }, data: { colour: "red" } }

  /**
   * Applies `change` in the first editor session and nothing in later ones. Returns the output and the text of each
   * session.
   */
  function edited(
    change: (text: string) => string,
  ): CommandOutput & { readonly texts: readonly string[]; readonly data: unknown } {
    const api = world()
    api.request("POST", "/api/v1/namespaces/default/configmaps", settings)
    const texts: string[] = []
    const result = kubectl(api, ["edit", "cm", "settings"], (text) => (texts.push(text) === 1 ? change(text) : text))
    const { data } = api.request("GET", "/api/v1/namespaces/default/configmaps/settings").body as {
      readonly data?: unknown
    }
    return { ...result, texts, data }
  }

  test("sends the changes", () => {
    const { stdout, stderr, data, texts } = edited((text) => text.replace("colour: red", "colour: blue"))
    expect({ stdout, stderr, data }).toEqual({
      stdout: "configmap/settings edited\n",
      stderr: "",
      data: { colour: "blue" },
    })
    expect(texts[0]).toMatch(/^# Please edit the object below/)
  })

  test("cancels the edit if the file is unchanged or empty", () => {
    expect(edited((text) => text)).toMatchObject({ stdout: "", stderr: "Edit cancelled, no changes made.\n", exit: 0 })
    expect(edited(() => "# nothing\n")).toMatchObject({
      stdout: "",
      stderr: "Edit cancelled, saved file was empty.\n",
      exit: 0,
    })
  })

  test("reports a file whose metadata was deleted", () => {
    expect(edited(() => "apiVersion: v1\nkind: ConfigMap\n")).toMatchObject({
      stderr: expect.stringContaining("no original object found") as string,
      exit: 1,
    })
  })

  test("reopens an invalid file with the error at the top", () => {
    const { stderr, exit, texts } = edited((text) => text.replace("colour: red", "two words!: [1"))
    expect(texts[1]).toContain(
      '# configmaps "settings" was not valid:\n# * <nil>: Invalid value: "The edited file failed validation": yaml: ',
    )
    expect(stderr).toContain('error: configmaps "settings" is invalid\n')
    expect(stderr).toMatch(/error: Edit cancelled, no valid changes were saved\.\n$/)
    expect(exit).toBe(1)
  })

  test("rejects a changed name", () => {
    expect(edited((text) => text.replace("name: settings", "name: other"))).toMatchObject({
      exit: 1,
      stderr: "error: At least one of apiVersion, kind and name was changed\n",
      data: { colour: "red" },
    })
  })
})

describe("kubectl drain", () => {
  function machine(): ApiWorld {
    const api = world()
    api.request("POST", "/api/v1/namespaces/default/serviceaccounts", {
      apiVersion: "v1",
      kind: "ServiceAccount",
      metadata: { name: "default" },
    })
    api.request("POST", "/api/v1/nodes", { apiVersion: "v1", kind: "Node", metadata: { name: "node-1" } })
    api.request("POST", "/api/v1/namespaces/default/pods", {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "web", labels: { app: "web" } },
      spec: { nodeName: "node-1", containers: [{ name: "web", image: "nginx" }] },
    })
    return api
  }

  test("evicts the Pods of a node, and ends when they are gone", () => {
    const { stdout, stderr, exit } = kubectl(machine(), ["drain", "node-1", "--force", "--grace-period=0"])
    expect(stdout).toBe("node/node-1 cordoned\nevicting pod default/web\npod/web evicted\nnode/node-1 drained\n")
    expect(stderr).toBe("Warning: deleting Pods that declare no controller: default/web\n")
    expect(exit).toBe(0)
  })

  test("fails on a Pod without a controller unless --force is given", () => {
    const { stdout, stderr, exit } = kubectl(machine(), ["drain", "node-1"])
    expect(stdout).toBe("node/node-1 cordoned\n")
    expect(stderr.split("\n").at(-2)).toBe(
      "cannot delete Pods that declare no controller (use --force to override): default/web",
    )
    expect(exit).toBe(1)
  })
})

test("kubectl apply --force re-creates an object whose immutable field changed", () => {
  const api = world()
  const apply = (type: string, ...flags: readonly string[]): CommandOutput => {
    const text = JSON.stringify({ apiVersion: "v1", kind: "Secret", metadata: { name: "key" }, type })
    return runAgainst(
      { argv: ["apply", "-f", "-", ...flags], stdin: text },
      ({ method, path, body, headers }) => api.request(method, path, body, headers["content-type"]),
      instant(0),
    )
  }
  expect(apply("one").stdout).toBe("secret/key created\n")
  expect(apply("two").stderr).toContain('The Secret "key" is invalid: type: Invalid value: "two": field is immutable')
  expect(apply("two", "--force")).toMatchObject({ stdout: "secret/key configured\n", stderr: "", exit: 0 })
  expect(api.request("GET", "/api/v1/namespaces/default/secrets/key").body).toMatchObject({ type: "two" })
})

test("kubectl describe shows Events for one object, and for several only with --show-events", () => {
  const api = world()
  const make = (name: string): unknown =>
    api.request("POST", "/api/v1/namespaces/default/configmaps", {
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name },
    })
  make("one")
  const all = (...flags: readonly string[]): string => kubectl(api, ["describe", "cm", ...flags]).stdout
  expect(all()).toContain("Events:")
  make("two")
  expect(all()).not.toContain("Events:")
  expect(all("--show-events")).toContain("Events:")
})
