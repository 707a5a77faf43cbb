// The shop's web tier. It renders pages from what the API returns, and keeps no state of its own.
import { hashString } from "../../../../core/base/hash.ts"
import { isObject, parseJson, type Json } from "../../../../core/base/json.ts"
import { millis } from "../../../../core/base/time.ts"
import type { WebRequest, WebResponse } from "../../../net/web.ts"
import type { Call } from "../calls.ts"
import { http, parameterOf, splitTarget, type IncomingHttp } from "../servers/handler.ts"
import { assets } from "./assets.ts"
import type { Order, Product } from "./catalog.ts"
import { cartPage, errorPage, layout, notice, ordersPage, productGrid, productPage, type Frame } from "./pages.ts"
import { failureOf, shopHandler, type Scope, type Work } from "./service.ts"
import { numeric } from "./settings.ts"

const badRelease = "2.1"
const releaseThatNeedsCurrency = "3.1"

const apiUrl = /^http:\/\/([\w.-]+)(?::([1-9]\d{0,4}))?(\/[\w./-]*)?$/

interface ApiReply {
  /** 502 or 504 if the API did not answer. */
  readonly status: number
  /** Set if the API succeeded. */
  readonly value?: Json
  /** The API's version and Pod. Unset if it did not answer. */
  readonly servedBy?: string
}

function* callApi({ settings, log, version }: Scope, method: string, path: string, body?: Json): Work<ApiReply> {
  const [, host = "", port = "80", prefix = ""] = apiUrl.exec(settings["API_URL"] ?? "") ?? []
  const request: WebRequest = {
    type: "container/get",
    method,
    path: prefix.replace(/\/$/, "") + path,
    agent: `shop-web/${version}`,
    client: host === "localhost" || host.startsWith("127.") ? "127.0.0.1" : "",
    ...(body === undefined ? {} : { body: JSON.stringify(body), headers: { "content-type": "application/json" } }),
  }
  const limitMicros = millis(Number(settings["API_TIMEOUT_MS"]))
  const call: Call = { type: "call", host, port: Number(port), limitMicros, request, ownResolver: true }
  const result = yield call
  const target = `api ${method} http://${host}:${port}${request.path}`
  if (result.type === "failed" || result.response?.type !== "http") {
    log("error", `${target}: ${failureOf(result, call)}`)
    return { status: result.type === "failed" && result.why === "timeout" ? 504 : 502 }
  }
  const { status, headers = {} } = result.response
  const value = parseJson(result.response.body)
  if (value === undefined || status === 404) {
    log("error", `${target}: unexpected response with status ${status} from ${result.address}`)
    return { status: 502 }
  }
  const servedBy = `api ${headers["x-version"] ?? "?"} on ${headers["x-served-by"] ?? result.address}`
  if (status < 400) return { status, value, servedBy }
  log("warn", `${target}: ${status} ${JSON.stringify(value)}`)
  return { status, servedBy }
}

/** The items of a reply. The API can be replaced by any program, so nothing about them is assumed. */
const listIn = ({ value }: ApiReply): readonly Json[] | undefined => (Array.isArray(value) ? value : undefined)
const textOf = (value: Json | undefined): string => (typeof value === "string" ? value : "")
const numberOf = (value: Json | undefined): number => (typeof value === "number" ? value : 0)

const productsIn = (reply: ApiReply): readonly Product[] | undefined =>
  listIn(reply)
    ?.filter(isObject)
    .map(({ id, name, description, cents, stock }) => ({
      id: textOf(id),
      name: textOf(name),
      description: textOf(description),
      cents: numberOf(cents),
      ...(typeof stock === "number" ? { stock } : {}),
    }))

const ordersIn = (reply: ApiReply): readonly Order[] | undefined =>
  listIn(reply)
    ?.filter(isObject)
    .map(({ id, items, cents }) => ({ id: numberOf(id), items: numberOf(items), cents: numberOf(cents) }))

const html = (status: number, body: string): WebResponse =>
  http(status, body, { "content-type": "text/html; charset=utf-8", "cache-control": "no-store" })

const failureStatus = ({ status }: ApiReply): number => (status >= 500 ? status : 502)

/** A page that needs one list from the API, and shows the size of the cart if the cache is up. */
function* show(scope: Scope, session: string, path: string): Work<WebResponse> {
  const main = yield* callApi(scope, "GET", path === "/orders" ? "/api/orders" : "/api/products")
  if (main.servedBy === undefined) return html(main.status, errorPage(scope, main.status))
  const cart = listIn(yield* callApi(scope, "GET", `/api/carts/${session}`))?.map(textOf)
  const frame: Frame = { ...scope, api: main.servedBy, cartSize: cart?.length }
  const page = (status: number, content: string): WebResponse => html(status, layout(frame, content))
  const unavailable = (status: number, title: string): WebResponse =>
    page(status, notice(title, "Please try again in a few minutes."))

  if (path === "/orders") {
    const orders = ordersIn(main)
    return orders ? page(200, ordersPage(frame, orders)) : unavailable(failureStatus(main), "Orders are unavailable")
  }
  const products = productsIn(main)
  if (!products) return unavailable(failureStatus(main), "Products are unavailable")
  if (path === "/cart")
    return cart ? page(200, cartPage(frame, products, cart)) : unavailable(503, "Your cart is unavailable")
  if (scope.version === badRelease) {
    scope.log(
      "error",
      `TypeError: Cannot read properties of undefined (reading 'amount')
    at formatPrice (/app/views/price.js:14:31)
    at productCard (/app/views/products.js:22:9)`,
    )
    return html(500, errorPage(scope, 500))
  }
  if (path === "/") return page(200, productGrid(frame, products))
  const product = products.find(({ id }) => path === `/products/${id}`)
  return product ? page(200, productPage(frame, product)) : page(404, notice("No such product", ""))
}

/** Submits a form, and redirects so that reloading the next page does not submit it again. */
function* submit(scope: Scope, path: string, body: Json, next: string): Work<WebResponse> {
  const { status } = yield* callApi(scope, "POST", path, body)
  return status >= 500 ? html(status, errorPage(scope, status)) : http(303, "", { location: next })
}

function* dispatch(scope: Scope, request: IncomingHttp, session: string): Work<WebResponse> {
  const [path] = splitTarget(request.path)
  const isPost = request.method === "POST"
  if (isPost && path === "/cart")
    return yield* submit(scope, `/api/carts/${session}`, { product: parameterOf(request.body ?? "", "product") }, path)
  if (isPost && path === "/checkout") return yield* submit(scope, "/api/orders", { session }, "/orders")
  if (!isPost && /^\/(|cart|orders|products\/[^/]+)$/.test(path)) return yield* show(scope, session, path)
  return html(404, errorPage(scope, 404))
}

function* route(scope: Scope, request: IncomingHttp): Work<WebResponse> {
  const asset = assets.get(splitTarget(request.path)[0])
  if (asset) return http(200, asset.body, { "content-type": asset.type, "cache-control": "max-age=3600" })
  const known = /(?:^|; *)session=(\w+)/.exec(request.headers?.["cookie"] ?? "")?.[1]
  const session = known ?? (hashString(scope.requestId) >>> 0).toString(16)
  const response = yield* dispatch(scope, request, session)
  if (known) return response
  return { ...response, headers: { ...response.headers, "set-cookie": `session=${session}; Path=/; HttpOnly` } }
}

export const shopWeb = shopHandler({
  name: "shop-web",
  settings: (version) => ({
    API_URL: { description: "base URL of the API", format: [apiUrl, "a URL such as http://shop-api:8080"] },
    API_TIMEOUT_MS: numeric(3_000, "timeout of a call to the API"),
    SHOP_NAME: { description: "name in the page header", defaultValue: "Stargazer" },
    BANNER: { description: "announcement above the products", defaultValue: "" },
    CURRENCY: {
      description: "currency of the prices",
      format: [/^(USD|EUR|GBP)$/, "USD, EUR or GBP"],
      ...(version === releaseThatNeedsCurrency ? {} : { defaultValue: "USD" }),
    },
  }),
  describe: ({ API_URL }) => `api=${API_URL}`,
  *checkDependency(scope) {
    return (yield* callApi(scope, "GET", "/")).status === 200
  },
  route,
})
