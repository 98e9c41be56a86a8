-- PUTs values of 100 bytes under /kv/many/0, /kv/many/1 and so on, and ends wrk once all are stored. For one thread.
-- Argument: the number of values.
function init(arguments)
  count, sent, stored = tonumber(arguments[1]), 0, 0
  wrk.headers["Content-Type"] = "application/octet-stream"
end

function request()
  -- wrk discards the first request; it is sent again at the end.
  sent = sent + 1
  local value = {}
  for i = 1, 10 do value[i] = string.format("%010d", math.random(0, 2147483647)) end
  return wrk.format("PUT", string.format("/kv/many/%d", sent % count), nil, table.concat(value))
end

function response(status, _, body)
  if status >= 300 then
    io.stderr:write("error: a PUT was answered with ", status, ": ", body, "\n")
    os.exit(1)
  end
  stored = stored + 1
  -- Some more, because responses arrive in any order.
  if stored > count + 10000 then os.exit(0) end
end
