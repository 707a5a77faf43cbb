import { describe, expect, test } from "vitest"
import type { JsonObject } from "../../base/json.ts"
import { readDocuments } from "../../api/yaml.ts"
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
function after(
  lines: readonly string[],
  files: Record<string, string> = { "/c": config },
  variable = "/c",
): { readonly said: string; readonly files: Record<string, string> } {
  let said = ""
  for (const line of lines) {
    said = ""
    const flow = kubectl({ argv: ["config", ...(splitWords(line) ?? [])] })
    let step = flow.next()
    while (!step.done) {
      const ask = step.value
      let reply: unknown = null
      if (ask.type === "variable") reply = ask.name === "KUBECONFIG" ? variable : null
      else if (ask.type === "file") reply = files[ask.path] ?? { problem: "no such file or directory" }
      else if (ask.type === "keep") files[ask.path] = ask.text
      else if (ask.type === "out") said += ask.text
      else throw new Error(`asks for ${ask.type}`)
      step = flow.next(reply)
    }
  }
  return { said, files }
}

const contextsIn = (text: string | undefined): unknown =>
  (readDocuments(text ?? "").documents[0]?.value as JsonObject | undefined)?.["contexts"]

describe("kubectl config", () => {
  test("prints contexts as a table and reports missing ones as errors", () => {
    expect(after(["get-contexts"]).said).toBe(
      "CURRENT   NAME    CLUSTER   AUTHINFO   NAMESPACE\n*         here    one       u1         \n          there   two       u1         shop\n",
    )
    expect(after(["get-contexts nosuch here"]).said).toBe(
      "CURRENT   NAME   CLUSTER   AUTHINFO   NAMESPACE\n*         here   one       u1         \nerror: context nosuch not found\n",
    )
    expect(after(["get-clusters"]).said).toBe("NAME\none\ntwo\n")
  })

  test("prints the whole config or only the context's entries, with secrets redacted", () => {
    expect(after(["view --minify --context there"]).said).toBe(
      "apiVersion: v1\nclusters:\n- cluster:\n    insecure-skip-tls-verify: true\n    server: https://two\n  name: two\ncontexts:\n- context:\n    cluster: two\n    namespace: shop\n    user: u1\n  name: there\ncurrent-context: there\nkind: Config\nusers:\n- name: u1\n  user:\n    token: REDACTED\n",
    )
    expect(after(["view --raw -o json"]).said).toMatch(
      /^\{\n {4}"kind": "Config",\n {4}"apiVersion": "v1",\n {4}"clusters": \[\n {8}\{\n {12}"name": "one",\n {12}"cluster": \{\n {16}"server": "https:\/\/one:6443",\n {16}"certificate-authority-data": "UEVN"/,
    )
    expect(after(["view"], {}).said).toBe(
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
  ])("%s prints the same output as the real kubectl", (line, said) => {
    expect(after([line]).said).toBe(said)
  })

  test("writes the file in the same format as the real kubectl", () => {
    const { files } = after([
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
    const { files } = after(
      ["set-context far --user=u1", "set-context new"],
      { "/c": config, "/d": other },
      "/none:/c:/d",
    )
    expect(contextsIn(files["/d"])).toEqual([{ name: "far", context: { cluster: "x", user: "u1" } }])
    expect(contextsIn(files["/c"])).toContainEqual({ name: "new", context: { cluster: "", user: "" } })
    expect(files["/none"]).toBeUndefined()
  })
})
