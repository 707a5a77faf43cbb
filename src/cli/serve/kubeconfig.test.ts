import {
  existsSync,
  mkdtempSync,
  readFileSync,
  readlinkSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll, beforeEach, expect, it } from "vitest"
import { parse, stringify } from "yaml"
import { checkKubeconfig, clearKubeconfig, removeKubeconfig, writeKubeconfig } from "./kubeconfig.ts"

const folder = mkdtempSync(join(tmpdir(), "serve-kubeconfig-"))
const path = join(folder, "config")
const read = (): string => readFileSync(path, "utf8")

beforeEach(() => {
  rmSync(path, { force: true })
  writeKubeconfig(path, { port: 1, authority: "old", token: "old" })
})
afterAll(() => rmSync(folder, { recursive: true }))

function startAndStop(): void {
  const access = { port: 2, authority: "PEM", token: "123" }
  checkKubeconfig(path)
  clearKubeconfig(path)
  writeKubeconfig(path, access)
  removeKubeconfig(path, access)
}

it("removes a file that the user has not edited", () => {
  startAndStop()
  expect(existsSync(path)).toBe(false)
})

// By default, only administrators can create them on Windows.
it.skipIf(process.platform === "win32")("keeps a link (needs symbolic links)", () => {
  const target = join(folder, "target")
  renameSync(path, target)
  symlinkSync(target, path)
  startAndStop()
  expect([readlinkSync(path), read()]).toEqual([target, ""])
})

it("refuses a path that is not a regular file", () => {
  expect(() => checkKubeconfig(folder)).toThrow("is not a regular file")
})

it("keeps added entries and comments", () => {
  writeFileSync(path, read().replace("users:\n", "users:\n- name: ci # mine\n  user: {token: t}\n"))
  startAndStop()
  expect(read()).toContain("# mine")
  expect(parse(read())).toMatchObject({
    clusters: [{ cluster: { server: "https://127.0.0.1:2", "certificate-authority-data": "UEVN" } }],
    users: [
      { name: "ci", user: { token: "t" } },
      { name: "kubernetes-admin", user: { token: "123" } },
    ],
  })
})

it("recognizes its file after kubectl config has rewritten it without comments", () => {
  writeFileSync(path, stringify(parse(read().replace("  context:\n", "  context:\n    namespace: shop\n"))))
  startAndStop()
  expect(parse(read())).toMatchObject({
    contexts: [{ context: { namespace: "shop" } }],
    users: [{ user: { token: "123" } }],
  })
})

it("leaves alone a kubernetes-admin that another cluster uses", () => {
  writeFileSync(
    path,
    read().replace("contexts:\n", "contexts:\n- name: lab\n  context: {cluster: lab, user: kubernetes-admin}\n"),
  )
  startAndStop()
  expect(parse(read())).toMatchObject({
    users: [{ user: { token: "old" } }, { name: "orrery-admin", user: { token: "123" } }],
    contexts: [{ name: "lab" }, { context: { user: "orrery-admin" } }],
  })
})

it("does not overwrite a file with a syntax error", () => {
  const broken = `${read()}a: b: c\n`
  writeFileSync(path, broken)
  expect(startAndStop).toThrow(":19: invalid kubeconfig")
  expect(read()).toBe(broken)
})
