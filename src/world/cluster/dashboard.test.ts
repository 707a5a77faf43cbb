import { beforeAll, describe, expect, it } from "vitest"
import { Laptop } from "../../dev/testing/laptop.ts"

const url = "localhost:8001/api/v1/namespaces/dashboard/services/dashboard/proxy"

describe("the dashboard behind kubectl proxy", () => {
  let laptop: Laptop
  let token: string
  const curl = (path: string, session: string, more = ""): string =>
    laptop.exec(`curl -si -H 'Cookie: session=${session}' '${url}${path}' ${more}`, 1)

  beforeAll(() => {
    laptop = new Laptop()
    laptop.run(20)
    laptop.transcript(
      `kubectl apply -f /opt/addons/dashboard.yaml
      kubectl create deployment web --image=orrery.dev/server:1
      kubectl create secret generic payroll --from-literal=key=1
      kubectl create serviceaccount viewer
      kubectl create rolebinding viewer --clusterrole=view --serviceaccount=default:viewer`,
      3,
    )
    laptop.enter("kubectl proxy")
    token = laptop.exec("kubectl create token viewer").replace("[0]", "").trim()
  })

  it("shows nothing without a valid token, although the proxy has the administrator's credentials", () => {
    expect(curl("/", "")).toContain("Sign in")
    expect(curl("/", "skip")).toContain("Sign in")
    expect(curl("/", "forged")).toMatch(/^HTTP\/1.1 401/)
    expect(curl("/sign-in", "", "-d token=forged")).toMatch(/^HTTP\/1.1 401/)
    expect(curl("/sign-in", "", "-d 'token=a;b'")).toMatch(/^HTTP\/1.1 400/)
    expect(curl("/sign-in", "", `-d token=${token}`)).toContain(`Set-Cookie: session=${token};`)
  })

  it("shows what the token may read, and the API server's refusal for the rest", () => {
    const page = curl("/", token)
    expect(page).toContain("1/1 ready")
    expect(page).toMatch(/secrets is forbidden.*nodes is forbidden/s)
    expect(page).not.toContain("payroll")
    expect(curl("/?namespace=kube-system", token)).not.toContain("coredns")
    expect(curl("/?namespace=%3Cb%3E/..", token)).toMatch(/^HTTP\/1.1 400.*&lt;b&gt;/s)
  })

  it("scales a Deployment only if the token may", () => {
    expect(curl("/scale", token, "-d 'name=web&replicas=2'")).toMatch(/^HTTP\/1.1 403/)
    laptop.exec("kubectl create rolebinding editor --clusterrole=edit --serviceaccount=default:viewer", 1)
    expect(curl("/scale", token, "-d 'name=web&replicas=2'")).toMatch(/^HTTP\/1.1 303/)
    expect(laptop.exec("kubectl get deployment web -o jsonpath={.spec.replicas}", 1)).toBe("2[0]")
  })
})
