# One image for the application and for its server. compose.yaml runs both.
FROM node:26-bookworm AS build
WORKDIR /app
COPY . .
RUN npm ci && npm run build && npm prune --omit=dev

FROM node:26-bookworm-slim
WORKDIR /app
COPY --from=build /app .
RUN install -d -o node -g node grevy-data
USER node
ENV PATH=/app/node_modules/.bin:$PATH
CMD ["node", "dist/src/main.js"]
