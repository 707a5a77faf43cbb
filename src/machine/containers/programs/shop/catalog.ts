// The products with which the API fills a new database, and the JSON that it serves.

export interface Product {
  readonly id: string
  readonly name: string
  readonly description: string
  readonly cents: number
  /** Since version 2 of the API. */
  readonly stock?: number
}

export interface Order {
  readonly id: number
  readonly items: number
  readonly cents: number
}

export const initialProducts: readonly Required<Product>[] = [
  { id: "orrery", name: "Brass orrery", description: "Three planets and a crank.", cents: 18_900, stock: 4 },
  { id: "telescope", name: "Telescope", description: "A 90 mm refractor with a tripod.", cents: 24_900, stock: 12 },
  { id: "moon", name: "Moon lamp", description: "Always full, and dimmable.", cents: 3_900, stock: 31 },
  { id: "chart", name: "Star chart", description: "Both hemispheres, on linen.", cents: 2_400, stock: 58 },
  { id: "saturn", name: "Saturn model", description: "The rings come off for dusting.", cents: 4_500, stock: 9 },
  { id: "rocket", name: "Rocket kit", description: "Reaches 100 metres.", cents: 5_900, stock: 17 },
]
