import { expect, test } from "vitest"
import { runOffline } from "../../dev/testing/tools.ts"
import { helm } from "./helm.ts"

const data = { $schema: "a", $id: "#/b", $ref: "https://example.com/c" }

test.each([
  ["in a const", { const: data }],
  ["in an enum", { enum: [data] }],
])("a keyword %s is data", (_, schema) => {
  const errorsFor = (value: object): string =>
    runOffline(helm({ argv: ["template", "app"] }), {
      "app/Chart.yaml": "apiVersion: v2\nname: app\nversion: 1.0.0",
      "app/values.yaml": JSON.stringify({ default: value }),
      "app/values.schema.json": JSON.stringify({
        properties: { default: { $schema: "http://json-schema.org/draft-06/schema#", ...schema } },
      }),
    }).stderr
  expect(errorsFor(data)).toBe("")
  expect(errorsFor({})).toContain("- at '/default': value must be")
})
