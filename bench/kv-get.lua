-- GETs paths of a file at random. Argument: the file, one path per line.
dofile("nodes.lua")

function init(arguments)
  requests = {}
  for path in io.lines(arguments[1]) do
    requests[#requests + 1] = wrk.format("GET", path)
  end
  math.randomseed(number + 1)
end

function request()
  return requests[math.random(#requests)]
end

done = dofile("report.lua")
