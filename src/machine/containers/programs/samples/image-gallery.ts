// The three services of the picture of the day, in "Learn Kubernetes in a Month of Lunches". Each counts its requests.
import { textAt } from "../../../../core/base/json-path.ts"
import { isObject, type Json } from "../../../../core/base/json.ts"
import { parseData } from "../servers/data-directory.ts"
import { http, json } from "../servers/handler.ts"
import { factTable } from "../servers/sample-page.ts"
import { fetchUrl } from "./fetch.ts"
import { listen, page, sampleServer, type Route } from "./sample.ts"

const fieldIn = (body: string, name: string): string => textAt(parseData<Json>(body, isObject), name)

const counter =
  (name: string, labels = ""): Route<number> =>
  ({ server }) =>
    `# TYPE ${name} counter\n${name}${labels} ${server.memory}\n`

export const imageOfTheDay = sampleServer<number>({
  memory: 0,
  start: (app) => void listen(app, 80),
  routes: {
    "/image"({ server }) {
      server.tally(server.memory + 1)
      return json({ url: "", caption: "Orrery: the request for NASA's picture is not simulated", copyright: null })
    },
    "/actuator/health": () => json({ status: "UP" }),
    "/actuator/prometheus": counter("iotd_api_image_load_total", '{status="cached"}'),
  },
  terminate: ({ server }) => server.exit(143),
})

export const accessLog = sampleServer<number>({
  memory: 0,
  start: (app) => void listen(app, Number(app.env["PORT"])),
  routes: {
    "POST /access-log"({ server, request }) {
      server.tally(server.memory + 1)
      server.log(`Recorded a visit from ${fieldIn(request.body ?? "", "clientIp")}\n`)
      return json("Created", 201)
    },
    "/stats": ({ server }) => json({ logs: server.memory }),
    "/metrics": counter("access_log_total"),
  },
})

export const imageGallery = sampleServer<number>({
  memory: 0,
  start: (app) => void listen(app, 80),
  routes: {
    "/metrics": counter("image_gallery_requests_total", '{code="200",method="get"}'),
    *"/*"(visit) {
      const { server, env, client, hostName } = visit
      const image = yield* fetchUrl(env["IMAGE_API_URL"] ?? "")
      const entry = { method: "POST", body: JSON.stringify({ clientIp: client }) }
      const logged = image.ok ? yield* fetchUrl(env["ACCESS_API_URL"] ?? "", entry) : image
      if (!logged.ok) {
        server.log(`${logged.error}\n`)
        return http(500, `${logged.error}\n`)
      }
      server.tally(server.memory + 1)
      return page(visit, factTable({ Pod: hostName, Caption: image.ok ? fieldIn(image.value.body, "caption") : "" }))
    },
  },
  terminate: ({ server }) => server.exit(2),
})
