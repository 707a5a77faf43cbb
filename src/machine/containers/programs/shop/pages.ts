// The shop's HTML. Like a real shop's pages, they say that something failed and leave the cause to the logs.
import { escapeHtml } from "../../../../core/base/html.ts"
import { statusLine } from "../../../net/web.ts"
import type { Order, Product } from "./catalog.ts"
import type { Scope } from "./service.ts"

export interface Frame extends Pick<Scope, "settings" | "version" | "hostName"> {
  /** The API's version and Pod. */
  readonly api?: string
  /** Undefined if the cart is unavailable. */
  readonly cartSize?: number | undefined
}

interface Look {
  readonly theme: string
  readonly headline: string
}

/** The look of version 1.0, and of any version that is not listed. */
const defaultLook: Look = { theme: "blue", headline: "Everything for a clear night" }

const releases: Readonly<Record<string, Look>> = {
  "2.0": { theme: "green", headline: "A new look, the same sky" },
  "2.1": { theme: "red", headline: "A new look, the same sky" },
  "3.0": { theme: "violet", headline: "Meteor season: free shipping" },
  "3.1": { theme: "orange", headline: "Now in your own currency" },
}

const symbols: Readonly<Record<string, string>> = { USD: "$", EUR: "&euro;", GBP: "&pound;" }

const price = ({ settings }: Frame, cents: number): string =>
  `${symbols[settings["CURRENCY"] ?? ""] ?? ""}${(cents / 100).toFixed(2)}`

function document({ settings, version, hostName, api }: Frame, navigation: string, content: string): string {
  const server = hostName === "" ? `site ${version}` : `web ${version} on ${hostName}`
  const name = escapeHtml(settings["SHOP_NAME"] ?? "")
  return `<!doctype html>
<html lang="en">
<head>
<title>${name}</title>
<link rel="stylesheet" href="/static/shop.css">
</head>
<body class="${(releases[version] ?? defaultLook).theme}">
<header><a class="name" href="/">${name}</a><span class="version">v${escapeHtml(version)}</span>${navigation}</header>
<main>
${content}
</main>
<footer><span>${escapeHtml(server)}</span> <span>${escapeHtml(api ?? "")}</span></footer>
</body>
</html>
`
}

export function layout(frame: Frame, content: string): string {
  const cart =
    frame.cartSize === undefined
      ? `<span class="down">Cart unavailable</span>`
      : `<a href="/cart">Cart (${frame.cartSize})</a>`
  return document(frame, `<nav><a href="/orders">Orders</a> ${cart}</nav>`, content)
}

export const notice = (title: string, text: string): string =>
  `<section class="notice"><img src="/static/cloud.svg" alt=""><h1>${title}</h1><p>${text}</p></section>`

export const errorPage = (frame: Frame, status: number): string =>
  document(frame, "", notice(status === 404 ? "Page not found" : "Something went wrong", statusLine(status)))

const picture = ({ id }: Product): string => `<img src="/static/${escapeHtml(id)}.svg" alt="">`

function offer(frame: Frame, { id, name, cents, stock }: Product): string {
  const disabled = frame.cartSize === undefined ? " disabled" : ""
  return `<p><b>${price(frame, cents)}</b>${stock === undefined ? "" : ` <small>${stock} in stock</small>`}</p>
  <form method="post" action="/cart"><button name="product" value="${escapeHtml(id)}" aria-label="Add to cart: ${escapeHtml(name)}"${disabled}>Add to cart</button></form>`
}

export function productGrid(frame: Frame, products: readonly Product[]): string {
  const cards = products.map(
    (product) => `<li>
  <a href="/products/${escapeHtml(product.id)}">${picture(product)}${escapeHtml(product.name)}</a>
  ${offer(frame, product)}
</li>`,
  )
  const headline = escapeHtml(frame.settings["BANNER"] || (releases[frame.version] ?? defaultLook).headline)
  return `<h1>${headline}</h1>\n<ul class="products">\n${cards.join("\n")}\n</ul>`
}

/** The shop as one static page. It has no cart, and does not know which Pod serves it. */
export function staticPage(version: string, products: readonly Product[]): string {
  const frame: Frame = { settings: { SHOP_NAME: "Stargazer", CURRENCY: "USD" }, version, hostName: "" }
  const cards = products.map((each) => `<li>${picture(each)}${each.name} <b>${price(frame, each.cents)}</b></li>`)
  const { headline } = releases[version] ?? defaultLook
  return document(frame, "", `<h1>${headline}</h1>\n<ul class="products">\n${cards.join("\n")}\n</ul>`)
}

export const productPage = (frame: Frame, product: Product): string =>
  `<article>${picture(product)}<div>
  <h1>${escapeHtml(product.name)}</h1>
  <p>${escapeHtml(product.description)}</p>
  ${offer(frame, product)}
</div></article>`

const row = (...cells: readonly string[]): string => `<tr><td>${cells.join("</td><td>")}</td></tr>\n`
const browse = `<a href="/">Browse the products</a>`

export function cartPage(frame: Frame, products: readonly Product[], cart: readonly string[]): string {
  const lines = products
    .map((product) => ({ ...product, count: cart.filter((id) => id === product.id).length }))
    .filter(({ count }) => count > 0)
  if (lines.length === 0) return `<h1>Your cart is empty</h1>\n${browse}`
  const rows = lines.map(({ name, count, cents }) => row(escapeHtml(name), `${count}`, price(frame, count * cents)))
  const total = lines.reduce((sum, { count, cents }) => sum + count * cents, 0)
  return `<h1>Your cart</h1>
<table>\n${rows.join("")}${row("<b>Total</b>", "", `<b>${price(frame, total)}</b>`)}</table>
<form method="post" action="/checkout"><button>Place order</button></form>`
}

export function ordersPage(frame: Frame, orders: readonly Order[]): string {
  if (orders.length === 0) return `<h1>No orders yet</h1>\n${browse}`
  const rows = orders.map(({ id, items, cents }) =>
    row(`Order ${id}`, items === 1 ? "1 item" : `${items} items`, price(frame, cents)),
  )
  return `<h1>Orders</h1>\n<table>\n${rows.toReversed().join("")}</table>`
}
