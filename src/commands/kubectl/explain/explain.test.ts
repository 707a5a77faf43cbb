import { describe, expect, test } from "vitest"
import { openApiIndex, openApiV3 } from "../../../core/api/openapi/document.ts"
import { instant } from "../../../core/base/instant.ts"
import { builtinRegistry } from "../../../core/api/kinds/index.ts"
import { snapshotServer } from "../../../dev/testing/snapshot-server.ts"
import { runAgainst } from "../drive.ts"
import { wrapText } from "./wrap.ts"

const store = snapshotServer([])

function explain(words: string): string {
  const { stdout, stderr, exit } = runAgainst(
    { argv: ["explain", ...words.split(" ")] },
    (request) => {
      const [path = ""] = request.path.split("?")
      if (!path.startsWith("/openapi/")) return store(request)
      return {
        status: 200,
        headers: {},
        body:
          path === "/openapi/v3"
            ? openApiIndex(builtinRegistry)
            : (openApiV3(builtinRegistry, path.slice("/openapi/v3/".length)) ?? null),
      }
    },
    instant(0),
  )
  return `${stdout}${stderr}exit ${exit}`
}

describe("kubectl explain", () => {
  test("shows a kind's group and the description of a field's type", () => {
    expect(explain("deploy.spec.strategy")).toBe(`GROUP:      apps
KIND:       Deployment
VERSION:    v1

FIELD: strategy <DeploymentStrategy>


DESCRIPTION:
    The deployment strategy to use to replace existing pods with new ones.
    DeploymentStrategy describes how to replace existing pods with new ones.
    
FIELDS:
  rollingUpdate	<RollingUpdateDeployment>
    Rolling update config params. Present only if DeploymentStrategyType =
    RollingUpdate.

  type	<string>
  enum: Recreate, RollingUpdate
    Type of deployment. Can be "Recreate" or "RollingUpdate". Default is
    RollingUpdate.
    
    Possible enum values:
     - \`"Recreate"\` Kill all existing pods before creating new ones.
     - \`"RollingUpdate"\` Replace the old ReplicaSets by new one using rolling
    update i.e gradually scale down the old ReplicaSets and scale up the new
    one.


exit 0`)
  })

  test("shows the field tree with --recursive, and expands a recursive type only once", () => {
    expect(explain("pod.spec.containers.ports --recursive").split("FIELDS:\n")[1]).toBe(
      "  containerPort\t<integer> -required-\n  hostIP\t<string>\n  hostPort\t<integer>\n  name\t<string>\n  protocol\t<string>\n  enum: SCTP, TCP, UDP\n\nexit 0",
    )
    expect(explain("crd --recursive").match(/openAPIV3Schema/g)?.length).toBe(1)
  })

  test.each([
    ["pod.spec.nosuch.x", 'KIND:       Pod\nVERSION:    v1\n\nerror: field "x" does not exist\nexit 1'],
    ["nosuch", 'the server doesn\'t have a resource type "nosuch"\nexit 1'],
    ["pod svc", "error: We accept only this format: explain RESOURCE\nexit 1"],
    ["pod.spec..x", "error: invalid jsonpath syntax, first node must be field node\nexit 1"],
    ["deploy --api-version=apps/v9", 'error: couldn\'t find resource for "apps/v9, Resource=deployments"\nexit 1'],
    ["pod --output=x", "error: unrecognized format: x\nexit 1"],
  ])("rejects %s with the real kubectl's message", (words, output) => {
    expect(explain(words)).toBe(output)
  })

  test("wraps lines between words, and puts an overlong word on its own line", () => {
    expect(wrapText("one two three", 7)).toEqual(["one two", "three"])
    expect(wrapText(" - a list of words", 8)).toEqual([" - a", "list of", "words"])
    expect(wrapText("see http://a.long.address here", 10)).toEqual(["see", "http://a.long.address", "here"])
  })
})
