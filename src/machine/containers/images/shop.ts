// The images of Orrery's demo shop. Its cache and database are the usual redis and postgres images.
import type { HandlerName } from "../programs/servers/index.ts"
import { defineImage } from "./description.ts"
import type { Image } from "./image.ts"
import { handledBy } from "./starters.ts"
import { assets } from "../programs/shop/assets.ts"
import { initialProducts } from "../programs/shop/catalog.ts"
import { staticPage } from "../programs/shop/pages.ts"
import { nginx, nginxRoot } from "./nginx.ts"

const tier = (name: string, tags: RegExp, handler: HandlerName): Image =>
  defineImage({
    repository: `orrery.dev/shop/${name}`,
    tags,
    sizeBytes: 18_000_000,
    system: "alpine",
    accounts: { shop: 1_000 },
    user: "1000",
    entrypoint: [`shop-${name}`],
    env: (version) => ({ SHOP_VERSION: version }),
    tools: ["curl"],
    programs: { [`shop-${name}`]: handledBy(handler) },
  })

/** nginx with the shop's front page. It needs no other tier and no setting, so one command can run it. */
const site = defineImage({
  ...nginx,
  repository: "orrery.dev/shop/site",
  tags: /^[123]\.0$/,
  env: () => ({ NGINX_VERSION: "1.27.5" }),
  varies: (version) => ({
    files: {
      ...nginx.files,
      ...Object.fromEntries([...assets].map(([path, { body }]) => [nginxRoot + path, body])),
      [`${nginxRoot}/index.html`]: staticPage(version, initialProducts),
    },
  }),
})

export const shopImages: readonly Image[] = [
  site,
  tier("web", /^(1\.0|[23]\.[01])$/, "shopWeb"),
  tier("api", /^(1\.0|2\.[0-3])$/, "shopApi"),
]
