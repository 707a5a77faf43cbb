import { seconds } from "../src/core/base/time.ts"
import { expect, test } from "./support/fixtures.ts"

const server = `require("http").createServer((_, response) => {
  response.setHeader("content-type", "text/html")
  response.end("<h1>Version 1</h1>")
}).listen(3000)
process.on("SIGTERM", () => process.exit(0))`

const dockerfile = `FROM node:22-alpine
COPY server.js .
CMD ["node", "server.js"]`

test("builds a server, rolls out a change of its source, and rewinds it @slow", async ({ page, cluster }) => {
  const heading = page.frameLocator('[data-testid="browser-page"]').getByRole("heading")
  const release = (tag: number) => `docker build --push -t registry.internal/site:${tag} site`
  await cluster.run(
    `mkdir site; cat > site/server.js <<'EOF'\n${server}\nEOF\ncat > site/Dockerfile <<'EOF'\n${dockerfile}\nEOF
    ${release(1)} && docker run -d -p 8080:3000 registry.internal/site:1
    kubectl create deployment site --image=registry.internal/site:1 --replicas=2
    kubectl create service nodeport site --tcp=80:3000 --node-port=30080
    sleep 8; xdg-open http://localhost:8080`,
    15,
  )
  await expect(heading).toHaveText("Version 1")

  await cluster.run(
    `sed -i 's/Version 1/Version 2/' site/server.js && ${release(2)}
    kubectl set image deployment/site site=registry.internal/site:2
    sleep 10; xdg-open http://node-1:30080`,
    15,
  )
  await expect(heading).toHaveText("Version 2")
  await expect(page.getByTestId("browser-status")).toContainText(/200.*site-/)

  // The cluster was a minute old at the start.
  await cluster.send({ type: "seek", at: seconds(74) })
  await expect(heading).toHaveText("Version 1")
})
