import { describe, expect, test } from "vitest"
import type { JsonObject } from "../../../core/base/json.ts"
import { readDocuments } from "../../../core/api/yaml.ts"
import { kubectl } from "../kubectl.ts"
import { splitWords } from "../words.ts"

const config = `apiVersion: v1
kind: Config
clusters:
- {name: two, cluster: {server: https://two, insecure-skip-tls-verify: true}}
- {name: one, cluster: {server: https://one:6443, certificate-authority-data: UEVN}}
users:
- {name: u1, user: {token: abc}}
contexts:
- {name: here, context: {cluster: one, user: u1}}
- {name: there, context: {cluster: two, user: u1, namespace: shop}}
current-context: here
`

/** Runs the commands in order on the same files. Returns the last command's output and the files. */
function runConfig(
  lines: readonly string[],
  files: Record<string, string> = { "/c": config },
  variable = "/c",
): { readonly output: string; readonly files: Record<string, string> } {
  let output = ""
  for (const line of lines) {
    output = ""
    const flow = kubectl({ argv: ["config", ...(splitWords(line) ?? [])] })
    let step = flow.next()
    while (!step.done) {
      const effect = step.value
      let reply: unknown = null
      if (effect.type === "variable") reply = effect.name === "KUBECONFIG" ? variable : null
      else if (effect.type === "file") reply = files[effect.path] ?? { problem: "no such file or directory" }
      else if (effect.type === "keep") files[effect.path] = effect.text
      else if (effect.type === "out") output += effect.text
      else throw new Error(`asks for ${effect.type}`)
      step = flow.next(reply)
    }
  }
  return { output, files }
}

const contextsIn = (text: string | undefined): unknown =>
  (readDocuments(text ?? "").documents[0]?.value as JsonObject | undefined)?.["contexts"]

describe("kubectl config", () => {
  test("prints contexts as a table and reports missing ones as errors", () => {
    expect(runConfig(["get-contexts"]).output).toBe(
      "CURRENT   NAME    CLUSTER   AUTHINFO   NAMESPACE\n*         here    one       u1         \n          there   two       u1         shop\n",
    )
    expect(runConfig(["get-contexts nosuch here"]).output).toBe(
      "CURRENT   NAME   CLUSTER   AUTHINFO   NAMESPACE\n*         here   one       u1         \nerror: context nosuch not found\n",
    )
    expect(runConfig(["get-clusters"]).output).toBe("NAME\none\ntwo\n")
  })

  test("prints the whole config or only the context's entries, with secrets redacted", () => {
    expect(runConfig(["view --minify --context there"]).output).toBe(
      "apiVersion: v1\nclusters:\n- cluster:\n    insecure-skip-tls-verify: true\n    server: https://two\n  name: two\ncontexts:\n- context:\n    cluster: two\n    namespace: shop\n    user: u1\n  name: there\ncurrent-context: there\nkind: Config\nusers:\n- name: u1\n  user:\n    token: REDACTED\n",
    )
    expect(runConfig(["view --raw -o json"]).output).toMatch(
      /^\{\n {4}"kind": "Config",\n {4}"apiVersion": "v1",\n {4}"clusters": \[\n {8}\{\n {12}"name": "one",\n {12}"cluster": \{\n {16}"server": "https:\/\/one:6443",\n {16}"certificate-authority-data": "UEVN"/,
    )
    expect(runConfig(["view"], {}).output).toBe(
      'apiVersion: v1\nclusters: null\ncontexts: null\ncurrent-context: ""\nkind: Config\nusers: null\n',
    )
  })

  test.each([
    ["use-context there", 'Switched to context "there".\n'],
    ["use-context nosuch", 'error: no context exists with the name: "nosuch"\n'],
    ["use-context", "error: Unexpected args: []\n"],
    ["set-context --current --namespace=x", 'Context "here" modified.\n'],
    ["set-context", "error: you must specify a non-empty context name or --current\n"],
    [
      "rename-context here there",
      'error: cannot rename the context "here", the context "there" already exists in /c\n',
    ],
    ["delete-context nosuch", "error: cannot delete context nosuch, not in /c\n"],
    [
      "delete-context here",
      'warning: this removed your active context, use "kubectl config use-context" to select a different one\ndeleted context here from /c\n',
    ],
    [
      "set-cluster a --insecure-skip-tls-verify --certificate-authority=x",
      "error: you cannot specify a certificate authority and insecure mode at the same time\n",
    ],
    [
      "set-credentials a --token=a --username=b",
      "error: you cannot specify more than one authentication method at the same time: --token, --username/--password\n",
    ],
    ["set foo.bar x", "error: unable to parse foo.bar after [] at api.Config\n"],
    ["unset contexts.nosuch.namespace", "error: current map key `nosuch` is invalid\n"],
  ])("%s prints the same output as the real kubectl", (line, output) => {
    expect(runConfig([line]).output).toBe(output)
  })

  test("writes the file in the same format as the real kubectl", () => {
    const { files } = runConfig([
      "set-context new --cluster=one",
      "rename-context new newer",
      "set contexts.newer.namespace x",
      "set-cluster three --server=https://three/",
      "set-credentials u1 --username=a --password=b",
      "unset contexts.there",
      "use-context newer",
    ])
    expect(files["/c"]).toBe(
      'apiVersion: v1\nclusters:\n- cluster:\n    certificate-authority-data: UEVN\n    server: https://one:6443\n  name: one\n- cluster:\n    server: https://three\n  name: three\n- cluster:\n    insecure-skip-tls-verify: true\n    server: https://two\n  name: two\ncontexts:\n- context:\n    cluster: one\n    user: u1\n  name: here\n- context:\n    cluster: one\n    namespace: x\n    user: ""\n  name: newer\ncurrent-context: newer\nkind: Config\nusers:\n- name: u1\n  user:\n    password: b\n    username: a\n',
    )
  })

  test("changes an entry in the file that defines it, and adds new entries to the first existing file", () => {
    const other = "contexts:\n- {name: far, context: {cluster: x}}\n"
    const { files } = runConfig(
      ["set-context far --user=u1", "set-context new"],
      { "/c": config, "/d": other },
      "/none:/c:/d",
    )
    expect(contextsIn(files["/d"])).toEqual([{ name: "far", context: { cluster: "x", user: "u1" } }])
    expect(contextsIn(files["/c"])).toContainEqual({ name: "new", context: { cluster: "", user: "" } })
    expect(files["/none"]).toBeUndefined()
  })
})
