import { expect, it } from "vitest"
import { Laptop } from "../../../dev/testing/laptop.ts"

it("the kubelet's server handles a badly escaped path or an invalid query, and keeps serving", () => {
  const laptop = new Laptop()
  laptop.exec(
    "kubectl apply -f -",
    20,
    [
      JSON.stringify({
        apiVersion: "v1",
        kind: "Pod",
        metadata: { name: "p" },
        spec: { containers: [{ name: "main", image: "busybox:1.37", command: ["sh", "-c", "echo one; sleep 1000"] }] },
      }),
    ].join(""),
  )
  const address = laptop.exec("kubectl get pod p -o jsonpath={.status.hostIP}", 5).replace(/\n?\[0\]$/, "")
  expect(address).toMatch(/^10\./)
  laptop.exec("kubectl create clusterrolebinding admin --clusterrole=cluster-admin --serviceaccount=default:default", 5)
  const curl = `curl -sk -H "Authorization: Bearer $(kubectl create token default)"`
  expect(laptop.exec(`${curl} https://${address}:10250/%zz`, 5)).toContain("404: Page Not Found")
  expect(laptop.exec(`${curl} https://${address}:10250/containerLogs/%/p/main`, 5)).toContain('pod "p" does not exist')
  expect(
    laptop.exec(`${curl} "https://${address}:10250/containerLogs/default/p/main?tailLines=x&sinceSeconds=y"`, 5),
  ).toContain("one")
  expect(laptop.exec("kubectl logs p", 5)).toContain("one")
})
