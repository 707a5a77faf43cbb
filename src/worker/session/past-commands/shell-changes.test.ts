import { expect, test } from "vitest"
import type { Shell } from "../../../machine/terminal/types.ts"
import { hasChanged, lineToMatch } from "./shell-changes.ts"

const empty: Shell = { directory: "/", variables: {}, aliases: {}, functions: {}, exported: [], code: 0 }
const used = { variables: { A: "1" }, aliases: { k: "kubectl" } }

test.each<[string, Partial<Shell>, Partial<Shell>, string]>([
  ["is empty if only the exit code differs", used, { ...used, code: 1 }, ""],
  ["changes the directory", {}, { directory: "/my notes" }, "cd '/my notes'"],
  ["sets a variable without expanding it", {}, { variables: { A: "$B *" } }, "A='$B *'"],
  ["empties a variable", used, { ...used, variables: { A: "" } }, "A=''"],
  ["exports only exported variables", {}, { variables: { A: "1", B: "2" }, exported: ["B"] }, "A='1'; export B='2'"],
  ["exports an unchanged variable", used, { ...used, exported: ["A"] }, "export A"],
  ["repeats no export", { ...used, exported: ["A"] }, { ...used, exported: ["A", "PWD"] }, ""],
  ["redefines an alias", used, { ...used, aliases: { k: "kubectl get" } }, "alias 'k=kubectl get'"],
  ["removes variables and aliases", used, {}, "unset A; unalias 'k'"],
  ["skips automatic variables", { variables: { OLDPWD: "/" } }, { variables: { _: "a", BASH_REMATCH: "b" } }, ""],
  ["keeps names that only resemble those", {}, { variables: { DB_PWD: "a", _A: "b" } }, "DB_PWD='a'; _A='b'"],
  ["defines aliases last", {}, { ...used, directory: "/tmp" }, "cd '/tmp'; A='1'; alias 'k=kubectl'"],
])("the line that restores a shell %s", (_, before, after, line) => {
  expect(lineToMatch({ ...empty, ...before }, { ...empty, ...after })).toBe(line)
})

test.each<[Partial<Shell>, boolean]>([
  [{ options: ["pipefail"] }, true],
  [{ directory: "/tmp" }, true],
  [{ options: [], code: 1 }, false],
])("a shell that gets %j has changed: %s", (change, expected) => {
  expect(hasChanged(empty, { ...empty, ...change })).toBe(expected)
})
