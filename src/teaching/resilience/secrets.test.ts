import { expect, test } from "vitest"
import { lastAppliedAnnotation } from "../../commands/kubectl/last-applied.ts"
import { base64 } from "../../core/base/base64.ts"
import type { Saved } from "../../core/sim/recording.ts"
import { readPasted } from "./reading/pasted.ts"
import { secretFilter, withHiddenSecrets } from "./secrets.ts"

const header = (kind: string) => `apiVersion: v1\nkind: ${kind}\nmetadata:\n  name: a\n`
const long = "0123456789abcdefghijklmnopqrstuv"

test.each([
  [`data:\n  a: ${base64("comet-42")}`, `comet-42 or ${base64("comet-42")}`, "[hidden] or [hidden]"],
  ["stringData:\n  a: abc\n  b: wxyz", "abc wxyz", "abc [hidden]"],
  ["stringData:\n  a: pass\n  b: password", "password", "[hidden]"],
  ["stringData:\n  a: |\n    first\n    second", "line second", "line [hidden]"],
  [`stringData:\n  a: ${long}`, `${long.slice(0, 16)}...`, "[hidden]..."],
  ["stringData:\n  a: wxyz", "wxyzwxyz", "[hidden]"],
  ['stringData:\n  a: "comet-42\n  b: [', "near comet-42", "near [hidden]"],
])("a Secret's values are taken out of a message: %j", (data, message, filtered) => {
  expect(secretFilter(readPasted(header("Secret") + data))(message)).toBe(filtered)
  expect(secretFilter(readPasted(header("ConfigMap") + data))(message)).toBe(message)
})

test("a recording keeps a Secret's keys, and nothing of its values", () => {
  const recordingOf = (secret: object) => {
    const stdin = [
      { kind: "Secret", ...secret },
      { kind: "ConfigMap", data: { a: "b" } },
    ]
      .map((each) => JSON.stringify(each))
      .join("\n")
    return { branches: [{ inputs: [{ body: { line: "ls" } }, { body: { stdin } }] }] } as unknown as Saved
  }
  const original = {
    metadata: { annotations: { [lastAppliedAnnotation]: "x", a: "b" } },
    data: { a: "eA==" },
    stringData: { b: "x", ".dockerconfigjson": "x" },
  }
  expect(withHiddenSecrets(recordingOf(original))).toEqual(
    recordingOf({
      metadata: { annotations: { a: "b" } },
      data: { a: base64("hidden") },
      stringData: { b: "hidden", ".dockerconfigjson": "{}" },
    }),
  )
})
